<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Generator;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Extension;
use Pogod\Pushes\Block;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;

/**
 * The application's node, as its queues use it. Every refusal becomes a PogodException.
 *
 * @internal
 */
final class Node
{
    public const ACCEPTED = Code::ACCEPTED;

    /** The most jobs in a page of a list. */
    public const PAGE = 50;

    /** @param string $what completes "pogod could not ..." */
    public static function expect(string $what, string $answer): array
    {
        return Answer::decode($answer)->expect($what, PogodException::class);
    }

    public static function refusal(Push $push, Answer $answer): PogodException
    {
        return $push->explain($answer)->toException("push to [$push->queue]", PogodException::class);
    }

    /** Answers as pogo_queue_push_with, also within together(). */
    public static function push(string $queue, string $payload, array $options): string
    {
        return NodeSender::pushNow(WithoutExtension::node(), $queue, $payload, $options);
    }

    /**
     * Answers as pogo_queue_push_many. Null: nothing was pushed, because `each` does more than describe jobs, and the
     * node or its feature level is too old for that.
     */
    public static function pushMany(string $queue, array $payloads, array $options): ?string
    {
        Block::flush();

        return WithoutExtension::node()->pushMany($queue, $payloads, $options);
    }

    /**
     * @param 'clear'|'pause'|'resume' $verb
     *
     * @return int how many jobs or queues it has changed
     */
    public static function change(string $verb, string $queue): int
    {
        $answer = WithoutExtension::node()->ask("queue_$verb", $queue);

        return $answer->expect("$verb [$queue]", PogodException::class)['count'];
    }

    /** False: the node, its feature level or the extension is too old for a pause with an end. */
    public static function pauseFor(string $queue, float $seconds): bool
    {
        return self::expectUnlessOlder("pause [$queue]", 'queue_pause', $queue, $seconds);
    }

    /** False: the node, its feature level or the extension is too old to have a store. */
    public static function setValue(string $key, string $value, int $seconds): bool
    {
        return self::expectUnlessOlder("set [$key]", 'kv_set', $key, $value, $seconds);
    }

    /** False: the job is done or gone, or the node could not delete it. */
    public static function delete(string $queue, string $id): bool
    {
        return WithoutExtension::node()->call('queue_delete', $queue, $id) === Code::ACCEPTED;
    }

    /** @return list<array> the figures of one queue, or of all */
    public static function status(?string $queue = null): array
    {
        Block::flush();

        return self::figures($queue);
    }

    /** It leaves held jobs alone. Within a transaction, they could not become rows if the node is away. */
    public static function answers(string $queue): bool
    {
        return rescue(fn (): bool => (bool) self::figures($queue), false, report: false);
    }

    /** @return list<array> */
    private static function figures(?string $queue): array
    {
        return WithoutExtension::node()->figures($queue, PogodException::class);
    }

    /** @return Generator<string, array> the jobs of a state, each under the cursor of its page */
    public static function jobs(string $queue, string $state, string $cursor = '', int $size = self::PAGE): Generator
    {
        foreach (WithoutExtension::node()->pages($queue, $state, $size, $cursor) as $at => $page) {
            foreach ($page->expect("list the $state jobs of [$queue]", PogodException::class)['jobs'] as $job) {
                yield $at => $job;
            }
        }
    }

    private static function expectUnlessOlder(string $what, string $name, mixed ...$arguments): bool
    {
        if (Extension::isLoaded() && !Extension::takes($name, $arguments)) {
            return false;
        }

        $answer = WithoutExtension::node()->ask($name, ...$arguments);
        if ($answer->isTooNew() || $answer->code === Code::UNAVAILABLE) {
            self::status('default'); // throws if the reason is that there is no node

            return false;
        }

        return $answer->expect($what, PogodException::class)['ok'];
    }
}
