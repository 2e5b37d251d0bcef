<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobQueueing;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use ValueError;

/** The jobs of a bulk keep their own delay and time-out on any node. */
#[Group(Workers::ANY)]
final class BulkTimesTest extends TestCase
{
    public function testOneCommitHoldsAllOrNone(): void
    {
        $this->serve(workers: 0, tomlChanges: ['[web]' => "[queue.small]\nmax_messages = 3\n[web]"]);

        $full = $this->thrownBy(fn () => Queue::bulk($this->mixed(), '', 'small'));
        $tooLate = $this->thrownBy(fn () => Queue::bulk([new Step('a'), new Step('b', delay: 1 << 30)], '', 'small'));
        $this->assertSame(PogodException::QUEUE_FULL, $full->getCode());
        $this->assertInstanceOf(ValueError::class, $tooLate);
        $this->assertSame(0, Queue::size('small'));

        $this->assertBulkKeepsTimes();
    }

    public function testJobsHaveTheTriesOfAPushOfTheirOwn(): void
    {
        $this->serve(workers: 0);
        $jobs = [new Step('a'), new Step('b', tries: 3, backoff: 9), new Step('c', tries: 5)];
        Queue::bulk($jobs, '', 'together');
        array_map(fn (Step $job) => Queue::pushOn('alone', $job), $jobs);

        $tries = fn (string $queue) => array_map(
            fn (array $job) => [$job['max_attempts'], $job['max_crashes'] ?? null, $job['backoff'] ?? null],
            $this->jobs('ready', $queue),
        );
        $this->assertSame([4, 3, [9, 9, 0]], $tries('together')[1]);
        $this->assertSame($tries('alone'), $tries('together'));
    }

    private function assertBulkKeepsTimes(): void
    {
        $events = collect();
        Event::listen([JobQueueing::class, JobQueued::class], fn (object $event) => $events->push($event::class));
        Queue::bulk($this->mixed());

        $describe = fn (array $job): array => [
            unserialize(json_decode($job['payload'])->data->command)->name,
            $job['due_at'] ? strtotime($job['due_at']) - strtotime($job['pushed_at']) : 0,
            $job['timeout'] ?? null,
        ];
        $this->assertSame(
            [['a', 0, null], ['c', 0, 500], ['e', 0, null], ['d', 600, 7], ['b', 3600, null]],
            array_map($describe, [...$this->jobs('ready'), ...$this->jobs('delayed')]),
        );
        $this->assertSame([JobQueueing::class => 5, JobQueued::class => 5], $events->countBy()->all());
    }

    /** @return list<Step> */
    private function mixed(): array
    {
        return [
            new Step('a'),
            new Step('b', delay: 3600),
            new Step('c', timeout: 500),
            new Step('d', delay: 600, timeout: 7),
            new Step('e'),
        ];
    }
}
