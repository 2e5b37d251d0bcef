<?php

declare(strict_types=1);

namespace Pogod\Symfony\Lock;

use Pogod\Client;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Limits;
use RuntimeException;

/**
 * The locks and values whose names begin with "PREFIX/". It needs none of Symfony's components.
 *
 * @internal
 */
final class Folder
{
    private const NAME_BYTES = 1024;

    public function __construct(private readonly Client $client, public readonly string $prefix)
    {
    }

    /**
     * Calls a method of the client. The name may be any bytes.
     *
     * @return array<string, mixed> the answer, whose "ok" says whether the condition held
     *
     * @throws RuntimeException with pogod's code. A failure that is taken for "held" would drop a message.
     */
    public function call(string $method, string $name, mixed ...$arguments): array
    {
        $name = self::fit("$this->prefix/$name");

        return Answer::decode($this->client->$method($name, ...$arguments))
            ->expect("do $method for \"$name\"", RuntimeException::class, harmless: Code::UNMET);
    }

    /** Shortens a time to live to pogod's longest. */
    public static function seconds(float $seconds): float
    {
        return min($seconds, Limits::MOST_SECONDS);
    }

    private static function fit(string $name): string
    {
        return strlen($name) <= self::NAME_BYTES && preg_match('//u', $name) === 1
            ? $name
            : preg_replace('/[^ -~]/', '?', substr($name, 0, 128)) . '#' . hash('sha256', $name);
    }
}
