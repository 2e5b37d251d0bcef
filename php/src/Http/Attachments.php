<?php

declare(strict_types=1);

namespace Pogod\Http;

use Pogod\Answers\Clock;
use Pogod\Settings\Setting;

/**
 * Payloads that follow a JSON document as they are. Each takes the place of the next payload that is null.
 *
 * @internal
 */
final class Attachments
{
    public const TYPE = 'application/json; payloads=attached';

    private const SEPARATOR = "\x1e";

    /** Smaller pushes gain little, and each page would send them twice past a firewall that refuses the form. */
    private const LEAST_BYTES = 8 << 10;

    /** After that time, the firewall may have been changed. */
    private const SECONDS_TO_AVOID = 60.0;

    /** For all clusters of this process: JSON is only slower. */
    private static float $avoidedUntil = -INF;

    /** @param list<string> $payloads */
    public static function suit(array $payloads): bool
    {
        return array_sum(array_map(strlen(...), $payloads)) >= self::LEAST_BYTES
            && Clock::now() >= self::$avoidedUntil
            && !Setting::wantsSimpleHttp();
    }

    /**
     * Whether the form may be the reason for a refusal. Each firewall has its own status for it.
     * A node finds a bad argument if a proxy has passed on only the JSON.
     *
     * @param array<mixed> $answer
     */
    public static function mayBeBlamed(int $status, array $answer): bool
    {
        $isBadArgument = ($answer['code'] ?? 0) < 0;

        return $status >= 400 && $status < 500 && ($isBadArgument || !isset($answer['knows_attached']));
    }

    /** A proxy has taken a push only as plain JSON. */
    public static function avoid(): void
    {
        self::$avoidedUntil = Clock::now() + self::SECONDS_TO_AVOID;
    }

    public static function areIn(string $body): bool
    {
        return str_contains($body, self::SEPARATOR);
    }

    /** @param list<string> $payloads */
    public static function join(string $json, array $payloads): string
    {
        $parts = [$json];
        foreach ($payloads as $payload) {
            array_push($parts, self::SEPARATOR . strlen($payload) . "\n", $payload);
        }

        return implode($parts);
    }

    /**
     * Decodes an answer, with or without attached payloads.
     *
     * @return array<mixed> empty if it is malformed
     */
    public static function decode(string $body): array
    {
        $at = strpos($body, self::SEPARATOR);
        if ($at === false) {
            return (array) json_decode($body, true);
        }

        $answer = (array) json_decode(substr($body, 0, $at), true);
        array_walk_recursive($answer, static function (mixed &$value, int|string $name) use ($body, &$at): void {
            $isPlace = $name === 'payload' && $value === null;
            if ($isPlace && preg_match('/\G' . self::SEPARATOR . '(\d{1,9})\n/', $body, $head, 0, $at)) {
                $at += strlen($head[0]);
                $value = substr($body, $at, (int) $head[1]);
                $at += (int) $head[1];
            }
        });

        // @mago-expect analysis:invalid-return-statement array_walk_recursive() leaves it an array
        return $at === strlen($body) ? $answer : [];
    }
}
