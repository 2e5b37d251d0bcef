<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateTimeInterface;
use Generator;
use Pogod\Laravel\Node;

/**
 * The node's index of Laravel's failed jobs. It leaves out all others, whose payloads queue:retry would mangle.
 * A queue of null stands for all queues.
 *
 * @internal
 */
final class FailedIndex
{
    /** No id or UUID has more bytes, and a request has no room for any length. */
    private const LONGEST_ID = 512;

    /** @return array<string, mixed>|null the job with that id, or the newest with that UUID, as the node lists it */
    public static function find(string $id, ?string $queue): ?array
    {
        if ($id === '' || strlen($id) > self::LONGEST_ID) {
            return null;
        }
        $answer = Node::gateway()->laravelFailed('GET', '/find', 'jobs', ['id' => $id, 'queue' => $queue]);

        return Node::expect("look for the failed job $id", $answer)['jobs'][0] ?? null;
    }

    /**
     * Reads the first of some jobs, and as many others as suit one request.
     *
     * @param non-empty-array<string, string> $queues by id
     *
     * @return array<string, array<string, mixed>> by id, those that it has read and found
     */
    public static function findSome(array $queues): array
    {
        $id = (string) array_key_first($queues);
        $also = '';
        foreach (array_slice($queues, 1) as $other => $queue) {
            $also .= strlen($also) < self::LONGEST_ID ? " $queue/$other" : '';
        }
        $query = ['id' => $id, 'queue' => $queues[$id], 'also' => ltrim($also)];
        $answer = Node::gateway()->laravelFailed('GET', '/find', 'jobs', $query);

        return array_column(Node::expect("look for the failed job $id", $answer)['jobs'], null, 'id');
    }

    public static function count(?string $queue): int
    {
        $answer = Node::gateway()->laravelFailed('GET', '/count', 'count', ['queue' => $queue]);

        return Node::expect('count the failed jobs', $answer)['count'];
    }

    /** @return Generator<array{id: string, queue: string, order: int, handled?: true}> later failures have higher orders */
    public static function entries(?string $queue): Generator
    {
        $cursor = null;
        do {
            $answer = Node::gateway()->laravelFailed('GET', '', 'jobs', ['queue' => $queue, 'cursor' => $cursor]);
            ['jobs' => $jobs, 'next_cursor' => $cursor] = Node::expect('list the failed jobs', $answer);

            foreach ($jobs as $job) {
                yield $job;
            }
        } while ($cursor !== null);
    }

    /** With a time, a child stays while its parent may need it. Returns how many jobs were deleted. */
    public static function delete(?string $queue, ?DateTimeInterface $before): int
    {
        $millis = $before ? 1000 * $before->getTimestamp() + (int) ceil((int) $before->format('u') / 1000) : null;
        $query = ['queue' => $queue, 'before_ms' => $millis];
        $count = 0;
        do {
            $answer = Node::gateway()->laravelFailed('DELETE', '', 'count', $query);
            $done = Node::expect('delete the failed jobs', $answer);
            $count += $done['count'];
        } while ($done['more']);

        return $count;
    }
}
