<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Generator;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;

/**
 * Reads what the pogo_queue functions answer. Every refusal becomes an exception.
 *
 * @internal
 */
final class Node
{
    public const ACCEPTED = 1;

    /** @param string $what completes "pogod could not ..." */
    public static function expect(string $what, string $answer): array
    {
        $answer = json_decode($answer, true, flags: JSON_THROW_ON_ERROR);
        if (!$answer['ok']) {
            throw new PogodException("pogod could not $what: {$answer['message']}", $answer['code']);
        }

        return $answer;
    }

    /** @return list<array> the figures of one queue, or of all */
    public static function status(?string $queue = null): array
    {
        $client = WithoutExtension::client();
        $queues = json_decode($client?->status($queue) ?? pogo_queue_status($queue), true)['queues'];

        return $queues ?: throw new PogodException(
            $client?->lastError()
                ? "pogod could not tell of its queues: {$client->lastError()}"
                : 'No pogod node answers. Does `pogod serve` run?',
            PogodException::UNAVAILABLE,
        );
    }

    /** @return Generator<string, array> the jobs of a state, each under the cursor of its page */
    public static function jobs(string $queue, string $state, string $cursor = ''): Generator
    {
        do {
            $answer = WithoutExtension::client()?->list($queue, $state, 50, $cursor)
                ?? pogo_queue_list($queue, $state, 50, $cursor);
            $page = self::expect("list the $state jobs of [$queue]", $answer);
            foreach ($page['jobs'] as $job) {
                yield $cursor => $job;
            }
            $cursor = $page['cursor'];
        } while ($cursor !== '');
    }
}
