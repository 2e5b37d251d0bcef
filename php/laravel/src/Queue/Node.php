<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Generator;
use Illuminate\Support\Arr;
use Illuminate\Support\Str;
use Pogod\Laravel\Cache\Call;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Pogod\Pushes\Block;
use ReflectionMethod;
use ValueError;

/**
 * Reads what the pogo_queue functions answer. Every refusal becomes an exception.
 *
 * @internal
 */
final class Node
{
    public const ACCEPTED = 1;

    /** The most jobs in a page of a list. */
    public const PAGE = 50;

    // How older nodes refuse options.
    private const NO_NAMES = ['unknown option "name"', 'unknown option "each"', 'options must not be over'];
    private const NO_GROUPS = ['unknown option "group"', 'each must be a list'];

    /** How feature level 1 refuses a call of the store. */
    private const NO_STORE = 'locks and values need feature level';

    /** @param string $what completes "pogod could not ..." */
    public static function expect(string $what, string $answer): array
    {
        $answer = json_decode($answer, true, flags: JSON_THROW_ON_ERROR);
        if (!$answer['ok']) {
            throw new PogodException("pogod could not $what: {$answer['message']}", $answer['code']);
        }

        return $answer;
    }

    /** Answers as pogo_queue_push_with, also within together(). */
    public static function push(string $queue, string $payload, array $options): string
    {
        $client = WithoutExtension::client();
        $push = fn (array $options): string => $client?->push($queue, $payload, $options)
            ?? pogo_queue_push_with($queue, $payload, $options);

        return Held::isOpen()
            ? Block::bypass(fn (): string => self::evenIfOlder($options, $push))
            : self::evenIfOlder($options, $push);
    }

    /**
     * Answers as pogo_queue_push_many. Null: nothing was pushed, because `each` does more than describe jobs, and the
     * node or its feature level is too old for that.
     */
    public static function pushMany(string $queue, array $payloads, array $options): ?string
    {
        Held::flush();
        $client = WithoutExtension::client();
        $push = fn (array $options): string => $client?->pushMany($queue, $payloads, $options)
            ?? pogo_queue_push_many($queue, $payloads, $options);

        $binds = Arr::except(array_merge(...$options['each'] ?? []), Options::DESCRIBING) !== [];

        return $binds ? self::unlessOlder($options, $push) : self::evenIfOlder($options, $push);
    }

    /** False: the node, its feature level, the extension or the client is too old for a pause with an end. */
    public static function pauseFor(string $queue, float $seconds): bool
    {
        $client = WithoutExtension::client();
        $isKnown = $client
            ? (new ReflectionMethod($client, 'pause'))->getNumberOfParameters() > 1 // or it would pause for ever
            : function_exists('pogo_queue_postpone');
        if (!$isKnown) {
            return false;
        }

        $answer = $client?->pause($queue, $seconds) ?? @pogo_queue_pause($queue, $seconds); // an older node warns

        return self::expectUnlessOlder("pause [$queue]", $answer);
    }

    /** False: the node, its feature level or the extension is too old to have a store. */
    public static function setValue(string $key, string $value, int $seconds): bool
    {
        if (extension_loaded('pogo') && !function_exists('pogo_kv_set')) {
            return false;
        }

        $answer = @Call::send('kv_set', $key, $value, $seconds); // older nodes warn

        return self::expectUnlessOlder("set [$key]", $answer);
    }

    /** False: the job is done or gone, or the node could not delete it. */
    public static function delete(string $queue, string $id): bool
    {
        return (WithoutExtension::client()?->delete($queue, $id) ?? pogo_queue_delete($queue, $id)) === self::ACCEPTED;
    }

    /** @return list<array> the figures of one queue, or of all */
    public static function status(?string $queue = null): array
    {
        Held::flush();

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
    public static function jobs(string $queue, string $state, string $cursor = '', int $size = self::PAGE): Generator
    {
        do {
            $answer = WithoutExtension::client()?->list($queue, $state, $size, $cursor)
                ?? pogo_queue_list($queue, $state, $size, $cursor);
            $page = self::expect("list the $state jobs of [$queue]", $answer);
            foreach ($page['jobs'] as $job) {
                yield $cursor => $job;
            }
            $cursor = $page['cursor'];
        } while ($cursor !== '');
    }

    /** False if the node or its feature level is too old for the call. */
    private static function expectUnlessOlder(string $what, string $answer): bool
    {
        $said = json_decode($answer, true);
        $isHeldBack = isset($said['held_back']) || str_contains($said['message'] ?? '', self::NO_STORE);
        if ($isHeldBack || $said['code'] === PogodException::UNAVAILABLE) {
            self::status('default'); // throws if the reason is that there is no node

            return false;
        }

        return self::expect($what, $answer)['ok'];
    }

    /**
     * Pushes with all of the options, or returns null.
     *
     * @param array<string, mixed> $options
     */
    private static function unlessOlder(array $options, callable $push): ?string
    {
        try {
            $answer = $push($options);
        } catch (ValueError $e) {
            return Str::contains($e->getMessage(), self::NO_NAMES) ? null : throw $e;
        }

        return isset(json_decode($answer)->held_back) ? null : $answer;
    }

    /**
     * A node that does not know `name`, `group` or `each` has pushed nothing. It may have refused the options for their
     * size before it read them. That is not remembered, for the node may be upgraded next.
     */
    private static function evenIfOlder(array $options, callable $push): string
    {
        try {
            return $push($options);
        } catch (ValueError $e) {
            $older = match (true) {
                Str::contains($e->getMessage(), self::NO_GROUPS) => self::withoutGroups($options),
                Str::contains($e->getMessage(), self::NO_NAMES) => Arr::except($options, ['name', 'group', 'each']),
                default => $options,
            };
            throw_if($older === $options, $e);
        }

        return self::evenIfOlder($older, $push);
    }

    /**
     * @param array<string, mixed> $options
     * @return array<string, mixed>
     */
    private static function withoutGroups(array $options): array
    {
        if (is_array($options['each'] ?? null)) {
            $options['each'] = array_map(fn (mixed $own) => Arr::except((array) $own, 'group'), $options['each']);
        }

        return Arr::except($options, 'group');
    }
}
