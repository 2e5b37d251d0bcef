<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use __PHP_Incomplete_Class;
use Illuminate\Support\Facades\Crypt;

/** @internal */
final class RawPayload
{
    /**
     * Decodes all but the serialized job. That may be large, and to skip it is many times faster.
     *
     * @return array<mixed> without a job's members if it is no JSON object
     */
    public static function outline(string $payload): array
    {
        $short = preg_replace('/"command":"\K(?:[^"\\\\]++|\\\\.)*+/', '', $payload, limit: 1);

        return (array) json_decode($short ?? $payload, true);
    }

    /**
     * As for Laravel, the payload says so, and not the class.
     *
     * @param array<mixed> $decoded all of it, not its outline
     */
    public static function isEncrypted(array $decoded): bool
    {
        $command = $decoded['data']['command'] ?? null;

        return is_string($command) && !str_starts_with($command, 'O:');
    }

    /**
     * The job of a payload. Null if it cannot be restored, as without its models.
     *
     * @param array<string, mixed> $payload
     */
    public static function command(array $payload): ?object
    {
        if (!isset($payload['data']['command'])) { // as for a job that was pushed as "Class@method"
            return null;
        }

        return rescue(function () use ($payload): ?object {
            $text = $payload['data']['command'];
            $command = unserialize(self::isEncrypted($payload) ? Crypt::decrypt($text) : $text);

            return $command instanceof __PHP_Incomplete_Class ? null : $command;
        }, report: false);
    }

    /** Adds a member at the end of a job's JSON object, and leaves the rest byte for byte. */
    public static function with(string $payload, string $member, mixed $value): string
    {
        $addition = json_encode([$member => $value], JSON_THROW_ON_ERROR);

        return substr($payload, 0, -1) . ',' . substr($addition, 1);
    }
}
