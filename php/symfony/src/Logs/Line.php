<?php

declare(strict_types=1);

namespace Pogod\Symfony\Logs;

use DateTimeInterface;
use Stringable;
use Throwable;
use UnitEnum;

/**
 * A record of a logger as text. It reads only the beginning of a large context, and no object's properties.
 *
 * @internal
 */
final class Line
{
    private const MOST_VALUES = 50;
    private const MOST_TEXT_BYTES = 500;
    private const JSON = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_INVALID_UTF8_SUBSTITUTE
        | JSON_PARTIAL_OUTPUT_ON_ERROR;

    private int $values = 0;

    /** @param array<mixed> $context what the template has no placeholder for follows it as JSON */
    public static function of(string $level, string $template, array $context): string
    {
        $rest = (new self())->members($context);
        $placeholders = [];
        foreach ($rest as $key => $value) {
            if (str_contains($template, "{{$key}}")) {
                $placeholders["{{$key}}"] = is_string($value) ? $value : json_encode($value, self::JSON);
                unset($rest[$key]);
            }
        }

        $line = sprintf('[%s] %s: %s', date('H:i:sP'), strtoupper($level), strtr($template, $placeholders));

        return $rest === [] ? $line : "$line " . json_encode($rest, self::JSON);
    }

    /**
     * @param array<mixed> $all
     *
     * @return array<mixed>
     */
    private function members(array $all): array
    {
        $kept = [];
        foreach ($all as $key => $value) {
            if ($this->values >= self::MOST_VALUES) {
                $kept[] = '…';
                break;
            }

            $this->values++;
            $kept[$key] = $this->value($value);
        }

        return $kept;
    }

    private function value(mixed $value): mixed
    {
        return match (true) {
            is_array($value) => $this->members($value),
            $value instanceof Throwable => self::cut(get_debug_type($value) . ": {$value->getMessage()}"),
            $value instanceof DateTimeInterface => $value->format(DATE_RFC3339),
            $value instanceof UnitEnum => $value->name,
            is_string($value), $value instanceof Stringable => self::cut((string) $value),
            is_scalar($value), $value === null => $value,
            default => get_debug_type($value),
        };
    }

    private static function cut(string $text): string
    {
        return strlen($text) > self::MOST_TEXT_BYTES ? substr($text, 0, self::MOST_TEXT_BYTES) . '…' : $text;
    }
}
