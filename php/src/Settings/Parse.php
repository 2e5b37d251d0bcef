<?php

declare(strict_types=1);

namespace Pogod\Settings;

/**
 * Reads the values of settings. A result of null means that the value is blank, or is not understood.
 *
 * @internal
 */
final class Parse
{
    public const LOG_LEVELS = ['debug', 'info', 'notice', 'warning', 'error', 'critical', 'alert', 'emergency'];

    private const NUMBER = '(\d+(?:\.\d*)?|\.\d+)';
    private const HOUR = 3600;

    /** The units of pogod.toml (internal/parse/duration.go), in seconds. */
    private const UNITS = [
        'ns' => 1e-9,
        'us|µs|μs' => 1e-6,
        'ms|msecs?|milliseconds?' => 1e-3,
        's|secs?|seconds?' => 1,
        'm|mins?|minutes?' => 60,
        'h|hrs?|hours?' => self::HOUR,
        'd|days?' => 24 * self::HOUR,
        'w|wks?|weeks?' => 7 * 24 * self::HOUR,
    ];

    private const MEGABYTES = ['k' => 1 / 1024, 'm' => 1, 'g' => 1024, 't' => 1024 * 1024];

    /** @var array<string, float|null> by text, because each dispatch may ask for a duration */
    private static array $durations = [];

    /** A number of seconds, or a duration such as "1h 30m". It is never negative. */
    public static function seconds(mixed $value): ?float
    {
        if (is_numeric($value)) {
            return $value >= 0 ? (float) $value : null;
        }

        return is_string($value) ? self::$durations[$value] ??= self::sumOfParts(trim($value)) : null;
    }

    /** Durations in a list, or with commas. Returns whole seconds with commas, as Laravel takes them. */
    public static function backoff(mixed $value): ?string
    {
        $waits = array_map(self::seconds(...), is_string($value) ? explode(',', $value) : (array) $value);

        return $waits === [] || in_array(null, $waits, true) ? null : implode(',', array_map(intval(...), $waits));
    }

    /** True, yes, on or 1, and false, no, off or 0. */
    public static function bool(mixed $value): ?bool
    {
        return self::isBlank($value) ? null : filter_var($value, FILTER_VALIDATE_BOOL, FILTER_NULL_ON_FAILURE);
    }

    /** A switch that is blank or not understood is off. */
    public static function isOn(mixed $value): bool
    {
        return self::bool($value) === true;
    }

    public static function count(mixed $value): ?int
    {
        return is_numeric($value) && $value >= 0 && fmod((float) $value, 1) === 0.0 ? (int) $value : null;
    }

    /** A number of megabytes, or a size such as "1.5GB". */
    public static function megabytes(mixed $value): ?int
    {
        if (is_string($value) && preg_match('/^' . self::NUMBER . '\s*([kmgt])i?b?$/', self::word($value), $size)) {
            return (int) ceil((float) $size[1] * self::MEGABYTES[$size[2]]);
        }

        return self::count($value);
    }

    /** A level, or a switch. Returns "info" for on, and false for off. */
    public static function logLevel(mixed $value): string|false|null
    {
        $isOn = self::bool($value);
        if ($isOn !== null) {
            return $isOn ? 'info' : false;
        }

        return self::oneOf($value, self::LOG_LEVELS);
    }

    /** @param list<string> $words in lower case */
    public static function oneOf(mixed $value, array $words): ?string
    {
        return is_string($value) && in_array(self::word($value), $words, true) ? self::word($value) : null;
    }

    public static function isBlank(mixed $value): bool
    {
        return $value === null || (is_string($value) && trim($value) === '');
    }

    private static function word(string $text): string
    {
        return strtolower(trim($text));
    }

    private static function sumOfParts(string $text): ?float
    {
        preg_match_all('/\G(?:^\+)?' . self::NUMBER . '\s*(\pL+)\s*/u', $text, $parts, PREG_SET_ORDER);
        if (!$parts || implode(array_column($parts, 0)) !== $text) {
            return null;
        }

        $sum = 0.0;
        $unit = null;
        foreach ($parts as [, $number, $name]) {
            $mayBeMonths = $name === 'M' && $unit !== self::HOUR;
            $unit = self::unit($name);
            if ($unit === null || $mayBeMonths) {
                return null;
            }
            $sum += (float) $number * $unit;
        }

        return round($sum, 9); // 4.1 * 60 is just below 246
    }

    private static function unit(string $name): int|float|null
    {
        foreach (self::UNITS as $names => $seconds) {
            if (preg_match("/^($names)$/i", $name)) {
                return $seconds;
            }
        }

        return null;
    }
}
