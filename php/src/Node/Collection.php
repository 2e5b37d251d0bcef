<?php

declare(strict_types=1);

namespace Pogod\Node;

use Error;
use Fiber;
use Pogod\Http\Queues;
use ValueError;

/**
 * The twin of pogo_queue_collect for pushes over HTTP.
 *
 * The call stack says which collection gets a push. It leads through the fibers that a step has resumed, and it has
 * no step whose fiber is suspended, or that exit or a fatal error has ended.
 *
 * @internal
 */
final class Collection
{
    private const COLLECTED = ['ok' => true, 'id' => '', 'collected' => true, 'code' => Code::ACCEPTED];

    /** While there is none, nobody needs to look at the stack. */
    private static int $unfinished = 0;

    /** Nobody would keep the pushes of a forked child. */
    private readonly int|false $pid;

    private readonly int $fiber;

    /** @param list<mixed>|null $pushes null: they go to the node */
    private function __construct(private ?array $pushes)
    {
        $this->pid = getmypid();
        $this->fiber = Fiber::getCurrent() === null ? 0 : spl_object_id(Fiber::getCurrent());
    }

    /** @return list<array<string, mixed>> the pushes of $work, unchecked */
    public static function collect(callable $work): array
    {
        $collection = new self([]);
        if (self::current()?->fiber === $collection->fiber) {
            throw new Error('the pushes of another step are being collected already');
        }

        // The destructor of what it returns may push too.
        $collection->cover(static function () use ($work): void {
            $work();
        });

        return $collection->pushes;
    }

    public static function bypass(callable $work): mixed
    {
        return (new self(null))->cover($work);
    }

    /** The one that gets a push that is made now. */
    public static function current(): ?self
    {
        if (self::$unfinished === 0) {
            return null;
        }

        foreach (debug_backtrace(DEBUG_BACKTRACE_PROVIDE_OBJECT | DEBUG_BACKTRACE_IGNORE_ARGS) as $frame) {
            $object = $frame['object'] ?? null;
            if ($object instanceof self && $frame['function'] === 'cover') {
                return $object->pushes !== null && $object->pid === getmypid() ? $object : null;
            }
        }

        return null;
    }

    /**
     * Takes a Driver's call that pushes, and answers as the extension does.
     *
     * @param list<mixed> $arguments
     */
    public function add(string $name, array $arguments): string
    {
        return json_encode(match ($name) {
            'queue_push_many' => $this->addMany(...$arguments),
            'queue_push_each' => $this->addEach(...$arguments),
            default => $this->addOne(...$arguments),
        });
    }

    private function cover(callable $work): mixed
    {
        self::$unfinished++;
        try {
            return $work();
        } finally {
            self::$unfinished--;
        }
    }

    /**
     * @param array<mixed> $options
     *
     * @return array<string, mixed>
     */
    private function addOne(string $queue, string $payload, array $options): array
    {
        $this->pushes[] = ['queue' => $queue, 'payload' => $payload, 'options' => $options];

        return self::COLLECTED;
    }

    /**
     * @param array<mixed> $payloads
     * @param array<mixed> $options
     *
     * @return array<string, mixed>
     */
    private function addMany(string $queue, array $payloads, array $options): array
    {
        Queues::checkPayloads($payloads);
        $copies = array_map(strval(...), array_values($payloads)); // the script may change what a reference holds
        $this->pushes[] = ['queue' => $queue, 'payloads' => $copies, 'options' => $options];
        $ids = array_fill(0, count($copies), '');

        return ['ok' => true, 'ids' => $ids, 'collected' => true, 'code' => Code::ACCEPTED];
    }

    /**
     * @param array<mixed> $pushes
     *
     * @return array<string, mixed>
     */
    private function addEach(array $pushes): array
    {
        if (!array_is_list($pushes)) {
            throw new ValueError('the pushes must be a list');
        }

        array_push($this->pushes, ...$pushes);
        $results = array_fill(0, count($pushes), self::COLLECTED);

        return ['ok' => true, 'code' => Code::ACCEPTED, 'results' => $results, 'collected' => true];
    }
}
