<?php

declare(strict_types=1);

namespace App\Compare;

use Throwable;

/** What happens in a scenario, line by line. The stage and the worker take turns, so the order is certain. */
final class Record
{
    public static function add(string $line): void
    {
        file_put_contents(storage_path('record'), json_encode($line, JSON_THROW_ON_ERROR) . "\n", FILE_APPEND);
    }

    public static function value(string $name, mixed $value): void
    {
        self::add("$name: " . (is_string($value) ? $value : json_encode($value, JSON_UNESCAPED_SLASHES)));
    }

    /** Records the calls of these methods that are under way, on any object of the class. */
    public static function calls(string $class, string ...$methods): void
    {
        $isHooked = fn (array $call): bool =>
            ($call['object'] ?? null) instanceof $class && in_array($call['function'], $methods, true);

        self::value('within', collect(debug_backtrace())->filter($isHooked)->pluck('function')->implode(', '));
    }

    public static function exception(?Throwable $e): string
    {
        return $e ? class_basename($e) . "({$e->getMessage()})" : 'no exception';
    }

    /** @return list<string> the lines since the last call */
    public static function take(): array
    {
        touch($file = storage_path('record'));
        $lines = array_map(json_decode(...), file($file));
        unlink($file);

        // How often a worker looks for a job in vain depends on time, so rounds that follow each other count as one.
        $text = str_replace("WorkerIdle\0", '', implode("\0", [...$lines, '']));
        $text = preg_replace('/(Looping\x00JobPopping\x00)\1*(WorkerQueue\w+\x00)?\1*/', '$1$2', $text);

        return explode("\0", str_replace(base_path(), '', $text), -1);
    }
}
