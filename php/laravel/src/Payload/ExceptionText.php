<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use Pogod\Attempts\Trace;
use Throwable;

/**
 * An exception with its previous ones as PHP prints them, within a limit of bytes.
 *
 * @internal
 */
final class ExceptionText
{
    private const NEXT = "\n\nNext ";
    private const CUT = '...';

    /** If the text is too long, the traces give way first, and then the longest messages. Each exception stays. */
    public static function of(Throwable $e, int $bytes): string
    {
        $text = mb_scrub((string) $e, 'UTF-8');
        if (strlen($text) <= $bytes) {
            return $text;
        }

        [$headlines, $traces] = [[], []];
        for (; $e !== null; $e = $e->getPrevious()) {
            array_unshift($headlines, mb_scrub(self::headline($e), 'UTF-8'));
            array_unshift($traces, mb_scrub("\nStack trace:\n" . $e->getTraceAsString(), 'UTF-8'));
        }

        // The traces keep a quarter, unless that takes from the first 200 bytes of a headline.
        $room = max(0, $bytes - (count($headlines) - 1) * strlen(self::NEXT));
        $forHeadlines = max($room - strlen(implode($traces)), intdiv($room * 3, 4), 200 * count($headlines));
        $headlines = self::share($headlines, min($room, $forHeadlines), self::cutHeadline(...));
        $traces = self::share($traces, $room - strlen(implode($headlines)), Trace::cut(...));

        $text = implode(self::NEXT, array_map(fn (string $a, string $b): string => $a . $b, $headlines, $traces));

        return mb_strcut($text, 0, $bytes, 'UTF-8');
    }

    public static function headline(Throwable $e): string
    {
        $message = $e->getMessage() === '' ? '' : ": {$e->getMessage()}";

        return get_debug_type($e) . "$message in {$e->getFile()}:{$e->getLine()}";
    }

    /**
     * Gives each text an equal part of the bytes. What a short one leaves goes to the longer ones.
     *
     * @param list<string> $texts
     * @param callable(string, int): string $cut
     * @return list<string>
     */
    private static function share(array $texts, int $bytes, callable $cut): array
    {
        $lengths = array_map(strlen(...), $texts);
        asort($lengths);

        $left = count($texts);
        foreach ($lengths as $i => $length) {
            $part = intdiv($bytes, $left--);
            if ($length > $part) {
                $texts[$i] = $cut($texts[$i], $part);
            }
            $bytes -= strlen($texts[$i]);
        }

        return array_values($texts);
    }

    /** Cuts in the middle where there is room, for the end has the file and the line. */
    private static function cutHeadline(string $headline, int $bytes): string
    {
        if ($bytes < 200) {
            return mb_strcut($headline, 0, $bytes, 'UTF-8');
        }

        // Half a path names no file, so the whole place stays if it leaves a third to the class and the message.
        $place = strlen($headline) - (int) strrpos($headline, ' in /');
        $kept = max(intdiv($bytes, 3), $place <= intdiv($bytes * 2, 3) ? $place : 0);
        $end = self::CUT . mb_strcut($headline, -$kept, null, 'UTF-8');

        return mb_strcut($headline, 0, $bytes - strlen($end), 'UTF-8') . $end;
    }
}
