<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Node\Clock;
use SensitiveParameter;

/**
 * A connection to one address, which knows whether it is safe for a further request.
 *
 * @internal
 */
final class Connection
{
    /** A node closes an idle connection after 60 s, and many proxies after 30 s. */
    private const IDLE_SECONDS = 25.0;

    /** Half of the time for which a node that stops leaves it open after a routine change. */
    private const SAFE_SECONDS = 0.25;

    /** @var resource|null */
    private mixed $stream = null;

    /** The first of PHP's warnings. For TLS only that has the cause. */
    private ?string $warning = null;

    private float $answeredAt = -INF;

    /** @param string|null $authority a file of the certificates to trust, in place of the system's */
    public function __construct(private readonly Address $address, private readonly ?string $authority)
    {
    }

    /**
     * @return array{int, string, string} status, body and head
     *
     * @throws Unsent|Lost|Interrupted
     */
    public function ask(Request $request, #[SensitiveParameter] string $bytes): array
    {
        return $this->quietly(function () use ($request, $bytes): array {
            $deadline = Clock::now() + $request->timeout;
            if (!$this->isOpen()) {
                $this->open(min($request->timeout, $this->address->secondsToConnect));
            }

            $exchange = new Exchange($this->stream, $this->address, $request, $deadline);
            try {
                $answer = $exchange->run($bytes);
            } finally {
                if (!$exchange->leavesOpen) {
                    $this->close();
                }
            }

            $this->answeredAt = Clock::now();

            return $answer;
        });
    }

    public function isOpen(): bool
    {
        return is_resource($this->stream);
    }

    /** A request that meets the end of its connection has an unknown outcome. Only a repeat can mend that. */
    public function isFitFor(Request $request): bool
    {
        $seconds = $request->repeat === Repeat::Never ? self::SAFE_SECONDS : self::IDLE_SECONDS;

        return Clock::now() - $this->answeredAt < $seconds && $this->isOpen() && $this->quietly($this->isSilent(...));
    }

    /** False if the other side has closed it, or has sent what nobody has asked for, such as a proxy's 408. */
    private function isSilent(): bool
    {
        stream_set_blocking($this->stream, false);
        $byte = fread($this->stream, 1);
        stream_set_blocking($this->stream, true);

        return $byte === '' && !stream_get_meta_data($this->stream)['eof'];
    }

    /** A child may have the descriptor too, and the node must see that nobody waits for its answer. */
    private function close(): void
    {
        stream_socket_shutdown($this->stream, STREAM_SHUT_RDWR);
        fclose($this->stream);
    }

    /** An application's handler would make an exception of a warning, and hide what has become of the request. */
    private function quietly(#[SensitiveParameter] Closure $work): mixed
    {
        set_error_handler($this->noteWarning(...), E_WARNING | E_NOTICE);
        try {
            return $work();
        } finally {
            restore_error_handler();
        }
    }

    private function noteWarning(int $level, string $message): bool
    {
        $this->warning ??= preg_replace(['/^\w+\(\): /', '/\s+/'], ['', ' '], $message);

        return true;
    }

    private function open(float $seconds): void
    {
        $context = stream_context_create([
            'socket' => ['tcp_nodelay' => true],
            'ssl' => ['crypto_method' => STREAM_CRYPTO_METHOD_TLSv1_2_CLIENT | STREAM_CRYPTO_METHOD_TLSv1_3_CLIENT]
                + ($this->authority === null ? [] : ['cafile' => $this->authority]),
        ]);
        if (preg_match('/\[(.*)\]/', $this->address->host, $ip)) {
            stream_context_set_option($context, 'ssl', 'peer_name', $ip[1]); // PHP would keep the brackets
        }

        $this->stream = stream_socket_client($this->address->remote, $code, $error, $seconds, context: $context)
            ?: throw new Unsent("no node is reachable at {$this->address->name}: " . $this->explain($error));
    }

    private function explain(string $error): string
    {
        if (str_contains((string) $this->warning, 'certificate verify failed')) {
            return "$this->warning (POGOD_ADMIN_CA names the PEM file of your own authority)";
        }

        return $error === 'Permission denied' && $this->address->isSocket()
            ? "$error (set [node] group, add this user to that group, then log in again or restart php-fpm; "
                . 'if you have set [node] socket, set POGOD_SOCKET too)'
            : ($error ?: $this->warning ?? 'the connection failed');
    }
}
