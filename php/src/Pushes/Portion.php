<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;

/**
 * As many pushes as one call takes.
 *
 * @internal
 */
final class Portion
{
    public const MOST_JOBS = 1000;

    /** As JSON. A larger push goes alone. */
    public const MOST_BYTES = 4 << 20;

    private const MOST_TAGS = 4000;

    /** No option is nested deeper. */
    private const DEPTH = 8;

    /**
     * Makes one call for the first of the pushes.
     *
     * @param non-empty-list<Push>                                  $pushes
     * @param Closure(non-empty-list<array<string, mixed>>): string $call   answers as pogo_queue_push_each
     *
     * @return non-empty-list<Answer> for as many pushes as the call took
     */
    public static function send(array $pushes, Closure $call): array
    {
        $entries = self::entries($pushes);
        if ($entries === []) {
            return [self::unsendable()];
        }

        while (true) {
            $said = json_decode($call($entries), true, flags: JSON_THROW_ON_ERROR);
            if (isset($said['results'])) {
                return array_map(Answer::of(...), $said['results']);
            }
            if ($said['code'] !== Answer::TOO_LARGE || count($entries) === 1) {
                return array_fill(0, count($entries), Answer::of($said));
            }

            $entries = array_slice($entries, 0, intdiv(count($entries), 2)); // a proxy takes less than the node
        }
    }

    /** The bytes of a push in a call. Null: no call can carry it. */
    public static function sizeOf(Push $push): ?int
    {
        $json = json_encode($push->entry(), JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE, self::DEPTH);

        return $json === false ? null : strlen($json);
    }

    public static function unsendable(): Answer
    {
        return Answer::invalid('the payload is not UTF-8, or an option cannot be sent as JSON');
    }

    /**
     * @param list<Push> $pushes
     *
     * @return list<array<string, mixed>> up to a limit, or to the first push that cannot be sent
     */
    private static function entries(array $pushes): array
    {
        $entries = [];
        $bytes = 0;
        $tags = 0;
        foreach (array_slice($pushes, 0, self::MOST_JOBS) as $push) {
            $size = self::sizeOf($push);
            if ($size === null) {
                break;
            }

            $bytes += $size;
            $tags += count((array) ($push->options['tags'] ?? []));
            $isOver = $bytes > self::MOST_BYTES || $tags > self::MOST_TAGS;
            if ($isOver && $entries !== []) {
                break;
            }
            $entries[] = $push->entry();
        }

        return $entries;
    }
}
