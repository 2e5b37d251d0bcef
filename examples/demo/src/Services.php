<?php

declare(strict_types=1);

namespace Shop;

use DomainException;
use RuntimeException;
use UnexpectedValueException;

/** Stands in for what a shop calls. Nothing leaves this machine: each takes its time, and sometimes fails. */
final class Services
{
    /** @param array{id: int, name: string, email: string} $to */
    public static function smtp(array $to): void
    {
        Chance::work(220);
        if ($to['id'] % 29 === 0) {
            throw new RuntimeException('Expected response code 250 but got 550: mailbox unavailable');
        }
        if (Chance::percent(4)) {
            throw new RuntimeException('Connection to smtp.example.org:587 was closed by the server');
        }
    }

    /** @throws DomainException when the card is declined, which no further attempt changes */
    public static function charge(int $cents): string
    {
        Chance::work(480);
        if (Chance::percent(6)) {
            throw new DomainException('The card was declined: insufficient funds');
        }
        if (Chance::percent(8)) {
            throw new RuntimeException("The payment gateway answered 503 to a charge of $cents cents");
        }

        return 'ch_' . bin2hex(random_bytes(8));
    }

    /** @return array{box: string, grams: int} */
    public static function pack(): array
    {
        Chance::work(150);

        return ['box' => Chance::oneOf(['S', 'M', 'L']), 'grams' => mt_rand(300, 4000)];
    }

    /** @throws DomainException for some orders, and then a retry may be luckier */
    public static function label(int $order): string
    {
        Chance::work(200);
        if ($order % 4 === 0 && Chance::percent(60)) {
            throw new DomainException('The carrier sold no label: it does not know the address');
        }

        return 'PT' . mt_rand(100_000_000, 999_999_999);
    }

    /**
     * The warehouse is away for two minutes in ten.
     *
     * @throws TooManyRequests
     */
    public static function post(string $url): void
    {
        if (str_contains($url, 'warehouse') && time() % 600 < 120) {
            Chance::work(900);
            throw new RuntimeException("cURL error 28: Operation timed out for $url");
        }
        Chance::work(140);
        if (str_contains($url, 'crm') && Chance::percent(15)) {
            throw new TooManyRequests(retryAfter: 20);
        }
    }

    public static function resize(string $path, int $width): void
    {
        Chance::work(intdiv($width, 2));
        if (str_ends_with($path, '.heic')) {
            throw new UnexpectedValueException('Unsupported image type image/heic');
        }
    }

    /** It has a bug: one of the coupons is not a whole number. */
    public static function discount(string $coupon): int
    {
        return ['WELCOME' => 10, 'SPRING' => 12.5][$coupon] ?? 0;
    }

    /** The bank accepts the connection, and then says nothing for ten minutes. */
    public static function statement(): string
    {
        $sockets = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
        stream_set_timeout($sockets[0], 600);

        return fgets($sockets[0]) ?: throw new RuntimeException('The bank has sent no statement');
    }

    public static function exchangeRates(): never
    {
        Chance::work(700);
        throw new RuntimeException('GET https://rates.example.org/v2/latest answered 401: the API key has expired');
    }
}
