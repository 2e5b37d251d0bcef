<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Closure;
use Illuminate\Queue\Attributes\DebounceFor;
use Illuminate\Support\Str;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\SeparateNode;
use Pogod\Laravel\Tests\Support\TestCase;
use Symfony\Component\Process\Process;

/**
 * Three nodes that share no cache, after pogod:install --cache=locks. The application is in nodes/.
 *
 * The tests use one cluster, and the last one kills a node. With SHOW_TIMES=1 they print how long a killed job has
 * kept the next one waiting.
 */
final class SeparateNodesTest extends TestCase
{
    /** @var array<string, SeparateNode> by name */
    private static array $nodes = [];

    public static function setUpBeforeClass(): void
    {
        $project = Project::installed();
        $project->write('config/cache.php', <<<'PHP'
            <?php return [
                'default' => env('CACHE_STORE', 'file'),
                'stores' => ['file' => ['driver' => 'file', 'path' => storage_path('cache')]],
            ];
            PHP);
        $project->run('pogod php artisan pogod:install --cache=locks');
        $project->boot(); // for the ledger

        $project->write('routes/web.php', '<?php require ' . var_export(__DIR__ . '/nodes/boot.php', true) . ';');
        $project->write('tasks.php', file_get_contents(__DIR__ . '/nodes/tasks.php'));
        self::$nodes = SeparateNode::cluster($project);
    }

    public static function tearDownAfterClass(): void
    {
        foreach (self::$nodes as $node) {
            $node->project->close();
        }
    }

    protected function setUp(): void
    {
        file_put_contents(storage_path('ledger'), '', LOCK_EX);
    }

    public function testUniqueJobRunsOnce(): void
    {
        $this->dispatchTogether('Unique', ['a' => 334, 'b' => 333, 'c' => 333]);
        Ledger::add('gate', 'open');
        $this->awaitLedger('ended', 1);

        $this->assertCount(1, Ledger::of('queued'));
        $this->assertSame(Ledger::of('queued'), Ledger::of('ran'));

        // Its end has freed the lock for the other nodes too.
        $other = Ledger::of('ran') === ['a'] ? 'b' : 'a';
        $this->dispatchTogether('Unique', [$other => 1]);
        $this->assertCount(2, Ledger::of('queued'));
        $this->awaitLedger('ended', 2);
    }

    public function testRateLimitIsOneForAllNodes(): void
    {
        $this->dispatchTogether('Limited', ['a' => 10, 'b' => 10, 'c' => 10]);
        $this->awaitLedger('ended', 30);

        $this->assertCount(5, Ledger::of('ran'));
    }

    public function testOnlyTheLastDebouncedJobRuns(): void
    {
        if (!class_exists(DebounceFor::class)) {
            $this->markTestSkipped('This Laravel has no DebounceFor.');
        }

        $this->dispatchTogether('Debounced', ['a' => 2, 'c' => 2]);
        $this->dispatchTogether('Debounced', ['b' => 1]);
        Ledger::add('gate', 'open');
        $this->awaitLedger('ended', 5);

        $this->assertSame(['b'], Ledger::of('ran'));
    }

    public function testScheduledTasksRunOnOneNode(): void
    {
        $run = fn (SeparateNode $node) => $node->artisan('schedule:run', ['MINUTE' => '2030-01-01 12:00']);

        $runs = collect(self::$nodes)->map($run);
        $this->await('each run has ended or is in the last task', function () use ($runs) {
            $running = $runs->filter(fn (Process $run) => $run->isRunning())->keys()->all();

            return array_diff($running, Ledger::of('without overlapping')) === [];
        });
        Ledger::add('gate', 'open');
        $this->awaitSuccess($runs->all());

        $this->assertEqualsCanonicalizing(['a', 'b', 'c'], Ledger::of('everywhere'));
        $this->assertCount(1, Ledger::of('on one server'));
        $this->assertCount(1, Ledger::of('without overlapping'));

        // The end of a task frees its mutex, but the minute stays taken.
        $this->awaitSuccess([$run(self::$nodes[Ledger::of('without overlapping') === ['a'] ? 'b' : 'a'])]);
        $this->assertCount(1, Ledger::of('on one server'));
        $this->assertCount(2, Ledger::of('without overlapping'));
    }

    public function testJobsNeverOverlap(): void
    {
        $this->dispatchTogether('Serial', ['a' => 8, 'b' => 8, 'c' => 8]);
        $this->await('each node was refused', fn () => count(array_unique(Ledger::of('refused'))) === 3);
        $this->assertCount(1, Ledger::of('ran'));

        Ledger::add('gate', 'open');
        $this->awaitLedger('ended', 24);

        $this->assertCount(24, Ledger::of('ran'));
        $this->assertSame([], Ledger::of('overlapped'));
    }

    public function testNextJobStartsWhenTheHoldersProcessIsKilled(): void
    {
        $this->assertNextJobStarts('a', "the holder's process", fn () => posix_kill((int) Ledger::of('holder')[0], 9));
    }

    /** The leader is the worst case: the others must hold an election first. */
    public function testNextJobStartsWhenTheHoldersNodeIsKilled(): void
    {
        $leader = $this->await('a node leads', fn () => collect(self::$nodes)->first(fn ($node) => $node->leads()));

        $this->assertNextJobStarts($leader->name, "the holder's node", $leader->server->kill(...));
    }

    private function assertNextJobStarts(string $holder, string $victim, Closure $kill): void
    {
        $next = $holder === 'a' ? 'b' : 'a';
        Ledger::add('gate', 'open');

        $this->dispatchTogether('Holder', [$holder => 1]);
        $this->awaitLedger('holder', 1);
        $this->dispatchTogether('Serial', [$next => 1]);
        $this->await('the next job has tried', fn () => Ledger::of('refused') || Ledger::of('ended'));
        $this->assertSame([$holder], Ledger::of('ran'));

        $killed = hrtime(true);
        $kill();
        $this->await('the next job has ended', fn () => in_array($next, Ledger::of('ended'), true));

        $this->assertSame([$holder, $next], Ledger::of('ran'));
        $this->assertSame([], Ledger::of('overlapped'));
        if (getenv('SHOW_TIMES')) {
            $seconds = ((int) Ledger::of('started')[1] - $killed) / 1e9;
            fprintf(STDERR, "\nThe next job started %.3f s after the kill of %s.\n", $seconds, $victim);
        }
    }

    /** @param array<string, int> $times by node */
    private function dispatchTogether(string $job, array $times): void
    {
        $with = count(Ledger::of('dispatching')) + count($times);

        $this->awaitSuccess(array_map(
            fn (string $name) => self::$nodes[$name]->artisan("nodes:dispatch $job $times[$name] --with=$with"),
            array_keys($times),
        ));
    }

    /** @param array<Process> $commands */
    private function awaitSuccess(array $commands): void
    {
        foreach ($commands as $command) {
            $this->await('a command has ended', fn () => !$command->isRunning());

            $node = collect(self::$nodes)->firstWhere('project.dir', $command->getWorkingDirectory());
            $this->assertSame(0, $command->getExitCode(), $node->log());
        }
    }

    private function awaitLedger(string $name, int $entries): void
    {
        $this->await("the ledger has $entries of $name", fn () => count(Ledger::of($name)) >= $entries);
    }

    private function await(string $what, Closure $condition): mixed
    {
        return self::$nodes['a']->project->await($what, fn () => tap($condition(), $this->giveUpIfStarved(...)));
    }

    /** A node that gets no processor for seconds loses its jobs and their locks, as if it had died. */
    private function giveUpIfStarved(): void
    {
        $nodes = collect(self::$nodes);
        $signs = ["the node's session ended", 'is interrupted'];
        if ($nodes->every(fn (SeparateNode $node) => $node->server->process->isRunning())) {
            $signs[] = 'a node was silent for too long';
        }

        if (Str::contains($nodes->map->log()->implode("\n"), $signs)) {
            $this->markTestIncomplete('A starved machine has cut off a node, so effects are not exact.');
        }
    }
}
