<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;

/**
 * Keeps the application's tests away from the node. They read .env too, unless they have a file of their own.
 *
 * @internal
 */
final class PhpUnit
{
    private const FILES = ['phpunit.xml', 'phpunit.xml.dist', 'phpunit.dist.xml'];

    /** @return array<string, string> the new contents, by path */
    public static function additions(Plan $plan): array
    {
        if (File::exists(app()->environmentFilePath() . '.testing')) {
            return [];
        }

        $files = [];
        foreach (array_filter(array_map(base_path(...), self::FILES), File::exists(...)) as $path) {
            $entries = self::missingIn(File::get($path), $plan->testEnv);
            if ($entries === []) {
                continue;
            }

            $xml = File::isWritable($path) ? self::with(File::get($path), $entries) : null;
            if ($xml === null) {
                $plan->todo[] = 'Add ' . implode(' ', $entries) . ' to ' . basename($path) . ', or tests need a node.';
            } else {
                $files[$path] = $xml;
            }
        }

        return $files;
    }

    /**
     * @param array<string, string> $variables
     *
     * @return list<string> their elements
     */
    private static function missingIn(string $xml, array $variables): array
    {
        $entries = [];
        foreach ($variables as $name => $value) {
            if (!preg_match("/name\\s*=\\s*[\"']{$name}[\"']/", self::withoutComments($xml))) {
                $entries[] = "<env name=\"$name\" value=\"" . e($value) . '"/>';
            }
        }

        return $entries;
    }

    /**
     * Null if the text has no place for them.
     *
     * @param list<string> $entries
     */
    private static function with(string $xml, array $entries): ?string
    {
        $newline = str_contains($xml, "\r\n") ? "\r\n" : "\n";
        $lines = '    ' . implode("$newline        ", $entries) . "$newline    ";

        $additions = ['</php>' => $lines, '</phpunit>' => "    <php>$newline    $lines</php>$newline"];
        foreach ($additions as $end => $addition) {
            $at = strpos(self::withoutComments($xml), $end);
            if ($at !== false) {
                return substr_replace($xml, $addition, $at, 0);
            }
        }

        return null;
    }

    /** All else keeps its offset. */
    private static function withoutComments(string $xml): string
    {
        $blank = static fn (array $comment): string => str_repeat(' ', strlen($comment[0]));

        return (string) preg_replace_callback('/<!--.*?-->/s', $blank, $xml);
    }
}
