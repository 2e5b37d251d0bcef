<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * A delay counts from the dispatch, also if a step, a block or an outbox makes the push later.
 *
 * @internal
 */
final class Delay
{
    /**
     * A wrong delay stays, so that the node refuses it.
     *
     * @param array<string, mixed> $options of a push
     *
     * @return array<string, mixed> the same after so many seconds
     */
    public static function shorten(array $options, float $seconds): array
    {
        $delay = $options['delay'] ?? null;
        if ((is_int($delay) || is_float($delay)) && $delay > 0) {
            $options['delay'] = max(0, $delay - max(0, $seconds));
        }

        if (is_array($options['each'] ?? null)) {
            $shorten = static fn (mixed $own): mixed => is_array($own) ? self::shorten($own, $seconds) : $own;
            $options['each'] = array_map($shorten, $options['each']);
        }

        return $options;
    }
}
