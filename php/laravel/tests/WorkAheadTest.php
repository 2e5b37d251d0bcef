<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Note;
use App\Step;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\TestCase;

/** With one try, Laravel fails a job that is delivered again or has lost an attempt. */
final class WorkAheadTest extends TestCase
{
    public function testEachJobRunsOnceThroughAStop(): void
    {
        $this->serve(workers: 1);
        $step = fn (string $name, string $plan = 'succeed') => new Step($name, $plan, tries: 1);
        $names = array_map(fn (int $i) => "job $i", range(1, 3000));
        [$first, $second, $third] = array_chunk(array_map($step, $names), 1000);

        pogo_queue_pause('default');
        Queue::bulk($first);
        Bus::chain([$step('chain'), $step('chain', 'delete'), $step('chain', 'throw'), $step('never')])
            ->catch(new Note('caught', 'chain'))->dispatch();
        Bus::batch([$step('batch'), $step('batch')])->then(new Note('batch', 'then'))->dispatch();
        Queue::bulk([...$second, $step('failure', 'throw'), ...$third]);
        pogo_queue_resume('default');

        $this->project->await('jobs are reserved ahead', fn () => count($this->jobs('reserved')) > 3);
        $this->assertSame(0, $this->server->process->stop(60));
        $this->assertSame([], Ledger::of('caught'), 'The stop came after the backlog.');
        $this->server->start()->connect();
        // The queue is empty for a moment when a job of the chain has deleted itself, before the next is pushed.
        $this->project->await('the chain has ended', fn () => Ledger::of('caught'));
        $this->awaitEmptyQueues();

        $this->assertEquals(array_fill_keys($names, ['succeed']) + [
            'chain' => ['succeed', 'delete', 'throw', 'RuntimeException'],
            'caught' => ['chain'],
            'batch' => ['succeed', 'succeed', 'then'],
            'failure' => ['throw', 'RuntimeException'],
        ], Ledger::all());
        $this->assertSame([1, 1], array_column($this->jobs('failed'), 'attempts'));
    }
}
