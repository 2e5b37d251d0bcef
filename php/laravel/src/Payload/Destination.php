<?php

declare(strict_types=1);

namespace Pogod\Laravel\Payload;

use Illuminate\Bus\Dispatcher;
use Illuminate\Contracts\Bus\Dispatcher as Bus;
use Illuminate\Queue\NullQueue;
use Illuminate\Support\Testing\Fakes\Fake;
use LogicException;
use Pogod\Laravel\Settings\QueueConfig;
use UnitEnum;

/**
 * Finds where a job would go. It lets Laravel dispatch the job to a queue that only takes notes, because each version
 * has more ways to choose: properties, attributes, routes and the job's own queue().
 *
 * @internal
 */
final class Destination extends NullQueue
{
    public string|UnitEnum|null $connection = null;

    public string|UnitEnum|null $queue = null;

    public static function of(object $job): self
    {
        $destination = new self();
        $bus = new Dispatcher(app(), static function (string|UnitEnum|null $connection) use ($destination): self {
            $destination->connection = $connection;

            return $destination;
        });
        $bus->dispatchToQueue($job);

        return $destination;
    }

    /** False also if a test has faked the bus or the queue. */
    public static function isPogod(object $job): bool
    {
        $isFaked = app(Bus::class) instanceof Fake || app('queue') instanceof Fake;

        return !$isFaked && QueueConfig::isPogod(self::connectionOf($job));
    }

    public static function connectionOf(object $job): ?string
    {
        // The dispatch ends here, before the job's own queue() could push it.
        $resolver = static function (string|UnitEnum|null $connection) use (&$name): never {
            $name = $connection ?? config('queue.default');

            throw new LogicException();
        };
        rescue(static fn () => (new Dispatcher(app(), $resolver))->dispatchToQueue($job), report: false);

        // @mago-expect analysis:non-existent-property a backed enum has it
        return $name instanceof UnitEnum ? (string) ($name->value ?? $name->name) : $name;
    }

    public function push(mixed $job, mixed $data = '', mixed $queue = null): mixed
    {
        $this->queue = $queue;

        return null;
    }

    public function later(mixed $delay, mixed $job, mixed $data = '', mixed $queue = null): mixed
    {
        return $this->push($job, $data, $queue);
    }
}
