<?php

declare(strict_types=1);

namespace Pogod\Symfony\Lock;

use Pogod\Client;
use RuntimeException;

/**
 * The locks and values whose names begin with "PREFIX/". It needs none of Symfony's components.
 *
 * @internal
 */
final class Folder
{
    /** The code of a call that may have taken place. */
    public const FAILED = 5;

    /** The condition does not hold: the lock is held, or the key has no value. */
    private const UNMET = 7;

    private const NAME_BYTES = 1024;
    private const MOST_SECONDS = 10 * 365 * 86400;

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
        $answer = json_decode($this->client->$method($name, ...$arguments), true, flags: JSON_THROW_ON_ERROR);
        if (!$answer['ok'] && $answer['code'] !== self::UNMET) {
            throw new RuntimeException("pogod's $method failed for \"$name\": {$answer['message']}", $answer['code']);
        }

        return $answer;
    }

    /** Shortens a time to live to pogod's longest. */
    public static function seconds(float $seconds): float
    {
        return min($seconds, self::MOST_SECONDS);
    }

    private static function fit(string $name): string
    {
        return strlen($name) <= self::NAME_BYTES && preg_match('//u', $name) === 1
            ? $name
            : preg_replace('/[^ -~]/', '?', substr($name, 0, 128)) . '#' . hash('sha256', $name);
    }
}
