<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Seed;

/** Under a backlog, the ack of queue:work reserves its next job. KILLS says how often it is killed. */
final class NextJobTest extends TestCase
{
    private const WORK = 'pogod php artisan queue:work --quiet --tries=1 --queue=high,default';

    /** As QuickReturn in workers/ahead. */
    private const QUICK_RETURN_MS = 40;

    private int $pushed = 0;

    protected function setUp(): void
    {
        $this->serve(0);
        $this->project->replace('.env', 'POGOD_WORK_AHEAD=auto', '');
    }

    public function testAJobCostsOneEntryAndTheLastOneGoesBack(): void
    {
        $this->listen('before', 'file_put_contents("starts", hrtime(true) / 1e6 . "\n", FILE_APPEND);');
        $this->push(300);
        $entries = fn (): int => json_decode($this->server->run('pogod status --json'))->raft->commit_index;
        $before = $entries();
        $this->server->run(self::WORK . ' --max-jobs=200');

        // On a busy machine the worker may come back late. Its job then goes back, and two are reserved singly.
        // If none were reserved ahead, there would be 400 entries.
        $starts = explode("\n", trim($this->project->read('starts')));
        $late = array_filter(range(1, 199), fn (int $n) => $starts[$n] - $starts[$n - 1] >= self::QUICK_RETURN_MS);
        $this->assertLessThan(min(max(300, 230 + 3 * count($late)), 380), $entries() - $before);
        $this->project->await('no job is reserved', fn () => $this->jobs('reserved') === []);
        $this->server->run(self::WORK . ' --stop-when-empty');
        $this->assertSame(array_map(fn (int $n) => "job $n", range(1, 300)), array_keys(Ledger::all()));
        $this->assertSame([], $this->jobs('failed'));
    }

    public function testAMoreUrgentJobThatComesAfterTheAckIsNotPassedOver(): void
    {
        $this->afterEachAck(<<<'PHP'
            $raw = fn (string $name) => json_encode([
                'job' => 'Illuminate\Queue\CallQueuedHandler@call',
                'data' => ['command' => serialize(new App\Step($name))],
            ]);
            match (array_key_last(App\Ledger::all())) {
                'job 5' => Queue::pushRaw($raw('of another queue'), 'high'),
                'job 10' => Queue::pushRaw($raw('of a higher priority'), 'default', ['priority' => 9]),
                default => null,
            };
            PHP);
        $this->push(60);
        $this->server->run(self::WORK . ' --stop-when-empty');

        $order = array_map(fn (int $n) => "job $n", range(1, 60));
        array_splice($order, 10, 0, 'of a higher priority');
        array_splice($order, 5, 0, 'of another queue');
        $this->assertSame($order, array_keys(Ledger::all()));
        $this->assertSame([], $this->jobs('failed'));
    }

    public function testAClearBetweenTwoJobsLeavesNone(): void
    {
        $this->afterEachAck('count(App\Ledger::all()) === 10 && Queue::clear();');
        $this->push(60);
        $this->server->run(self::WORK . ' --stop-when-empty');

        $this->assertCount(10, Ledger::all());
        $this->assertSame(0, Queue::size());
    }

    public function testGroupsKeepTheirTurnsWhenWorkersEnd(): void
    {
        foreach (range(1, 20) as $number) {
            Queue::bulk([new Step("a$number", messageGroup: 'a'), new Step("b$number", messageGroup: 'b')]);
        }
        foreach (range(1, 4) as $_) {
            $this->server->run(self::WORK . ' --max-jobs=3');
        }

        $this->assertSame('a1 b1 a2 b2 a3 b3 a4 b4 a5 b5 a6 b6', implode(' ', array_keys(Ledger::all())));
    }

    /** The worker or its node is killed between two jobs, or within one. */
    public function testOnlyJobsThatTheApplicationWasGivenFailAtAKill(): void
    {
        $this->afterEachAck(<<<'PHP'
            static $acks = 0;
            if (++$acks === (int) getenv('KILL_AFTER')) {
                $reserved = json_decode(pogo_queue_status('default'))->queues[0]->reserved;
                App\Ledger::add('reserved at a kill', "$reserved");
                posix_kill((int) getenv('VICTIM') ?: getmypid(), 9);
                posix_kill(getmypid(), 9);
            }
            PHP);

        $random = Seed::randomizer();
        $crashes = 0;
        for ($kill = 0; $kill < (int) (getenv('KILLS') ?: 6); $kill++) {
            $this->push(40 - Queue::size());
            $env = ['KILL_AFTER' => $random->getInt(5, 12)];
            if ($kill % 3 === 1) {
                $env['VICTIM'] = $this->server->process->getPid();
            } elseif ($kill % 3 === 2) {
                Queue::push(new Step('crash ' . ++$crashes, 'crash'), '', 'high');
            }

            $this->project->run(self::WORK . ' || true', $env + $this->server->env);
            if (isset($env['VICTIM'])) {
                $this->project->await('the node has ended', fn () => !$this->server->process->isRunning());
                $this->server->start()->connect();
            }
            $this->project->await('no job is reserved', fn () => array_sum($this->figures('reserved')) === 0);
        }
        $this->server->run(self::WORK . ' --stop-when-empty');

        $ledger = Ledger::all();
        $this->assertContains('1', $ledger['reserved at a kill'], 'No kill has met a job that was reserved ahead.');
        $this->assertSame(['high' => $crashes], array_filter($this->figures('failed')));
        foreach (range(1, $this->pushed) as $number) {
            $this->assertSame(['succeed'], $ledger["job $number"]);
        }
    }

    private function push(int $jobs): void
    {
        for ($all = []; count($all) < $jobs;) {
            $all[] = new Step('job ' . ++$this->pushed);
        }
        Queue::bulk($all);
    }

    /** @return array<string, int> by queue */
    private function figures(string $name): array
    {
        return array_column(json_decode(pogo_queue_status(), true)['queues'], $name, 'queue');
    }

    private function afterEachAck(string $code): void
    {
        $this->listen('after', $code);
    }

    private function listen(string $event, string $code): void
    {
        $listener = "Queue::$event(function () {\n$code\n});\n";
        $routes = $this->project->read('routes/web.php');
        $this->project->write('routes/web.php', $routes . str_replace('Queue::', Queue::class . '::', $listener));
    }
}
