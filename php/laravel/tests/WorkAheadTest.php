<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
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

    public function testQueueWorkKeepsEachOutcome(): void
    {
        $this->serve(workers: 0);
        $look = new Journey(static function (): void {
            $files = array_map(static fn (string $file) => (string) @readlink($file), glob('/proc/self/fd/*'));
            Ledger::add('tray', preg_grep('/progress\.tray-/', $files) ? 'open' : 'closed');
        });
        $plans = ['throw succeed', 'release succeed', 'crash succeed', 'exit succeed', 'delete', 'fail'];
        foreach ($plans as $plan) {
            Queue::bulk([...array_fill(0, 150, new Step('short', tries: 1)), $look, new Step($plan, $plan, tries: 2)]);
        }

        dispatch((new Step('link'))->chain([(new Step('link'))->onQueue('high')]));
        Queue::bulk(array_fill(0, 100, new Step('short', tries: 1)));
        $this->project->await('all have ended', function (): bool {
            $this->server->run('pogod php artisan queue:work -q --stop-when-empty --queue=high,default || true');

            return Queue::size() === 0;
        });

        $this->assertContains('open', Ledger::of('tray'));
        $this->assertSame([1000, 2], [count(Ledger::of('short')), count(Ledger::of('link'))]);
        foreach (array_slice($plans, 0, -1) as $plan) {
            $this->assertSame(explode(' ', $plan), Ledger::of($plan));
        }
        $this->assertCount(1, $this->jobs('failed'));
    }
}
