<?php

declare(strict_types=1);

namespace Pogod\Settings;

/**
 * What a setting takes. Each value completes "Write ...".
 *
 * @internal
 */
enum Kind: string
{
    case Backoff = 'seconds or durations with commas, such as "10,1m"';
    case Count = 'a whole number, such as 3';
    case Duration = 'seconds, or a duration such as "90s" or "1h 30m"';
    case LogLevel = 'a log level such as "info", or false';
    case Megabytes = 'megabytes, or a size such as "512M" or "1G"';
    case OnOff = 'true or false';
    case OnOffAuto = 'true, false or auto';
    case TransactionMode = 'IMMEDIATE or DEFERRED';

    /**
     * Returns a line for people, unless the setting is blank or understood. The line lacks the value, because a slip in
     * .env can put a secret there.
     */
    public function mistake(string $name, mixed $value): ?string
    {
        return $this->takes($value) ? null : "$name is not understood. Write $this->value.";
    }

    /** A blank value means the default. */
    public function takes(mixed $value): bool
    {
        return Parse::isBlank($value) || match ($this) {
            self::Backoff => Parse::backoff($value) !== null,
            self::Count => Parse::count($value) !== null,
            self::Duration => Parse::seconds($value) !== null,
            self::LogLevel => Parse::logLevel($value) !== null,
            self::Megabytes => Parse::megabytes($value) !== null,
            self::OnOff => Parse::bool($value) !== null,
            self::OnOffAuto => Parse::bool($value) !== null || Parse::oneOf($value, ['auto']) !== null,
            self::TransactionMode => !$value || Parse::oneOf($value, ['deferred', 'immediate', 'exclusive']) !== null,
        };
    }
}
