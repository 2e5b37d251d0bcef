<?php

declare(strict_types=1);

namespace App;

/** What has happened, in one file that all processes of a test share. */
final class Ledger
{
    public static function add(string $name, string $what): void
    {
        file_put_contents(storage_path('ledger'), json_encode([$name, $what]) . "\n", FILE_APPEND | LOCK_EX);
    }

    /** @return array<string, list<string>> */
    public static function all(): array
    {
        $file = fopen(storage_path('ledger'), 'c+');
        flock($file, LOCK_SH);

        $all = [];
        while ($line = fgets($file)) {
            [$name, $what] = json_decode($line);
            $all[$name][] = $what;
        }

        return $all;
    }

    /** @return list<string> */
    public static function of(string $name): array
    {
        return self::all()[$name] ?? [];
    }
}
