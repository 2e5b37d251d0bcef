<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/** @internal */
final class RawPayload
{
    /** Adds a member at the end of a job's JSON object, and leaves the rest byte for byte. */
    public static function with(string $payload, string $member, mixed $value): string
    {
        $addition = json_encode([$member => $value], JSON_THROW_ON_ERROR);

        return substr($payload, 0, -1) . ',' . substr($addition, 1);
    }
}
