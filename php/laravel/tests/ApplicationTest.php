<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Note;
use App\Shipped;
use App\Step;
use App\UniqueStep;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\Browser;
use Pogod\Laravel\Tests\Support\Cluster;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;

/** The same jobs have the same effects, however they are worked. */
#[Group(Workers::ANY)]
final class ApplicationTest extends TestCase
{
    /** What each job has done in each attempt, and then what its failed() has got. */
    private const EFFECTS = [
        'succeeds' => ['succeed'],
        'encrypted' => ['succeed'],
        'unique' => ['succeed'],
        'delayed' => ['succeed'],
        'throws' => ['throw', 'RuntimeException'],
        'five tries' => ['throw', 'throw', 'throw', 'throw', 'throw', 'RuntimeException'],
        'until' => ['throw', 'release', 'throw', 'throw', 'succeed'],
        'too late' => ['MaxAttemptsExceededException'],
        'two exceptions' => ['throw', 'release', 'throw', 'RuntimeException'],
        'gives up' => ['fail', 'ManuallyFailedException'],
        'releases' => ['release', 'release', 'MaxAttemptsExceededException'],
        'times out' => ['hang', 'TimeoutExceededException'],
        'times out, one try' => ['hang', 'TimeoutExceededException'],
        'fails on time-out' => ['hang', 'TimeoutExceededException'],
        'crashes' => ['crash', 'crash', 'MaxAttemptsExceededException'],
        'crashes once' => ['crash', 'succeed'],
        'exits' => ['exit', 'MaxAttemptsExceededException'],
        'chain' => ['succeed', 'crash', 'caught', 'MaxAttemptsExceededException'],
        'batch' => ['succeed', 'succeed', 'then'],
        'broken batch' => ['crash', 'finally', 'MaxAttemptsExceededException'],
        'scheduled job' => ['succeed'],
        'scheduled command' => ['succeed'],
    ];

    public function testInWorkerScript(): void
    {
        $this->serve(workers: 4, project: Project::installed());
        $browser = tap(new Browser($this->server))->subscribe('orders');

        $this->dispatchAll();
        $this->awaitEmptyQueues();

        $this->assertEffects(self::EFFECTS);
        $this->assertSame(['order' => 7], $browser->expect(Shipped::class));
        $this->assertDoesNotMatchRegularExpression('/<html|pcntl/', $this->project->run('cat storage/logs/*'));
    }

    #[Group(Workers::ON_NODE)]
    public function testByQueueWork(): void
    {
        $this->serve(workers: 0, project: Project::installed());
        $browser = tap(new Browser($this->server))->subscribe('orders');

        $this->dispatchAll();
        $workers = [null, null, null];
        $this->project->await('all jobs have ended', function () use (&$workers) {
            foreach ($workers as &$worker) {
                if (!$worker?->isRunning()) { // as supervisor would
                    $worker = $this->project->start('pogod php artisan queue:work --sleep=.1');
                }
            }

            return Queue::totalSize() === 0;
        });

        $this->assertEffects(self::EFFECTS);
        $this->assertSame(['order' => 7], $browser->expect(Shipped::class));
    }

    /** The leader dies while each process of each node is inside a job or a failed(), and all other jobs wait. */
    #[Group(Workers::ON_NODE)]
    public function testOnThreeNodesWhileTheLeaderIsKilled(): void
    {
        [$leader, $this->server, $third] = $this->startCluster();
        $this->server->connect();

        // Only the leader has workers yet.
        dispatch(new Step('cut off, one try', 'wait'));
        dispatch(new Step('cut off, two tries', 'wait succeed', tries: 2));
        dispatch(new Step('cut off in failed()', 'throw', inFailed: 'wait'));
        $this->project->await('the leader is busy', fn () => collect(Ledger::all())->flatten()->count() >= 4);

        $this->project->replace('pogod.toml', 'processes = 3', 'processes = 2');
        $this->server->run('pogod config reload');
        $third->run('pogod config reload');
        Queue::bulk(array_fill(0, 4, new Step('survives', 'wait')));
        $this->project->await('the others are busy', fn () => count(Ledger::of('survives')) >= 4);
        $this->dispatchAll();

        $leader->kill();
        dispatch(new Step('pushed without a leader'));
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();

        $effects = self::EFFECTS + [
            'cut off, one try' => ['wait', 'MaxAttemptsExceededException'],
            'cut off, two tries' => ['wait', 'succeed'],
            'cut off in failed()' => ['throw', 'RuntimeException', 'MaxAttemptsExceededException'],
            'survives' => ['wait', 'wait', 'wait', 'wait'],
            'pushed without a leader' => ['succeed'],
        ];
        if ($this->countInterruptions() > 3) {
            $this->assertSame([], array_diff(array_keys($effects), array_keys(Ledger::all())));
            $this->assertSame([], array_diff($this->namesOfFailedJobs(), $this->namesWithCallOfFailed()));
            $this->markTestIncomplete('A starved machine has cut off other nodes too, so effects are not exact.');
        }

        $this->assertEffects($effects);

        $browsers = array_map(fn ($node) => tap(new Browser($node))->subscribe('orders'), [$this->server, $third]);
        event(new Shipped(8));
        foreach ($browsers as $browser) {
            $this->assertSame(['order' => 8], $browser->expect(Shipped::class));
        }
    }

    /** @return list<Server> the leader first; it alone has workers, three */
    private function startCluster(): array
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->boot();

        $nodes = Cluster::start($this->project);
        $this->project->replace('pogod.toml', 'processes = 0', 'processes = 3');
        $nodes[0]->run('pogod config reload');

        return $nodes;
    }

    private function dispatchAll(): void
    {
        Queue::connection()->pause();

        dispatch(new Step('succeeds', timeout: 0));
        dispatch(new Step('encrypted', shouldBeEncrypted: true));
        dispatch(new UniqueStep('unique'));
        dispatch(new UniqueStep('unique'));
        dispatch(new Step('delayed'))->delay(1);
        event(new Shipped(7));

        dispatch(new Step('throws', 'throw'));
        dispatch(new Step('five tries', 'throw', tries: 5));
        dispatch(new Step('until', 'throw release throw throw succeed', tries: 1, retryUntil: time() + 3600));
        dispatch(new Step('too late', retryUntil: time() - 10));
        dispatch(new Step('two exceptions', 'throw release throw', tries: 9, maxExceptions: 2));
        dispatch(new Step('gives up', 'fail', tries: 9));
        dispatch(new Step('releases', 'release', tries: 2));

        dispatch(new Step('times out', 'hang', timeout: 3));
        dispatch(new Step('times out, one try', 'hang', timeout: 3, tries: 1, backoff: 3600));
        dispatch(new Step('fails on time-out', 'hang', timeout: 3, tries: 9, failOnTimeout: true));
        dispatch(new Step('crashes', 'crash', tries: 2));
        dispatch(new Step('crashes once', 'crash succeed', tries: 2));
        dispatch(new Step('exits', 'exit', tries: 1));

        Bus::chain([new Step('chain'), new Step('chain', 'crash', tries: 1), new Step('chain')])
            ->catch(new Note('chain', 'caught'))->dispatch();
        Bus::batch([new Step('batch'), new Step('batch')])->then(new Note('batch', 'then'))->dispatch();
        Bus::batch([new Step('broken batch', 'crash', tries: 1)])
            ->finally(new Note('broken batch', 'finally'))->dispatch();

        Workers::areRemote() ? $this->artisan('schedule:run') : $this->runSchedule();
        Queue::connection()->resume();
    }

    private function assertEffects(array $effects): void
    {
        $this->assertEquals($effects, collect(Ledger::all())->except('task', 'gate')->all());
        $this->assertEqualsCanonicalizing($this->namesWithCallOfFailed(), $this->namesOfFailedJobs());
    }

    private function namesWithCallOfFailed(): array
    {
        return array_keys(array_filter(Ledger::all(), fn (array $effects) => preg_grep('/Exception$/', $effects)));
    }

    private function namesOfFailedJobs(): array
    {
        return collect($this->jobs('failed'))
            ->map(fn (array $job) => json_decode($job['payload'])->data->command)
            ->map(fn (string $job) => unserialize(str_starts_with($job, 'O:') ? $job : decrypt($job))->name)
            ->all();
    }

    private function countInterruptions(): int
    {
        return collect([...$this->jobs('completed'), ...$this->jobs('failed')])
            ->flatMap(fn (array $job) => $job['history'])
            ->where('outcome', 'interrupted')
            ->count();
    }
}
