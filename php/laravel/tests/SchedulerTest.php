<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Illuminate\Console\Scheduling\SchedulePauseCommand;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** Tasks run as under cron, also when the node stops. */
final class SchedulerTest extends TestCase
{
    /** Notes its name and the round, and runs until the round is over. It also notes if it runs twice at a time. */
    private const TASK = <<<'SH'
        exec 9>"$1.lock"
        flock -n 9 || echo "$1" >>overlapped
        round=$(cat round)
        echo "$1 $round" >>begun
        while [ "$(cat round)" = "$round" ]; do sleep 0.1; done
        SH;

    private const BACKGROUND = '$schedule->exec("sh task.sh background")->runInBackground()->withoutOverlapping()
        ->after(fn () => App\Ledger::add("after", "background"));';
    private const FOREGROUND = '$schedule->exec("sh task.sh foreground")->withoutOverlapping();';
    private const CLOSURE = '$schedule->call(function () {
        $round = file_get_contents("round");
        file_put_contents("begun", "closure $round\n", FILE_APPEND);
        while (file_get_contents("round") === $round) { usleep(50_000); }
    })->name("closure")->withoutOverlapping();';

    protected function tearDown(): void
    {
        parent::tearDown();
        $this->beginRound('over');
    }

    /**
     * A slot comes each second and stands for a minute: all tasks are due in each. SCHEDULER_ROUNDS says how often
     * the node is restarted, and how often it is killed.
     */
    public function testNoTaskRunsTwiceOrStaysLockedWhileTheNodeIsRestartedAndKilled(): void
    {
        $noteSlot = '$schedule->call(fn () => App\Ledger::add("slots", $_SERVER["POGO_SCHEDULED_AT"]));';
        $this->prepare($noteSlot . self::BACKGROUND . self::FOREGROUND . self::CLOSURE);
        $this->project->replace('pogod.toml', 'at = "2099-01-01 00:00"', 'every = "1s"');
        $start = fn () => $this->server->start('POGOD_SHUTDOWN_TIMEOUT=0s pogod serve');
        $rounds = (int) (getenv('SCHEDULER_ROUNDS') ?: 1);

        $start();
        foreach (range(1, 2 * $rounds) as $round) {
            $this->beginRound("$round");
            $this->awaitBegun("background $round", "foreground $round", "closure $round");

            if ($round <= $rounds) {
                $this->stop();
                $this->assertSame(0, $this->countMutexes(), "after restart $round");
            } else {
                $this->server->kill(); // the two commands live on
            }

            $start();
            $slots = count(Ledger::of('slots'));
            $this->project->await('two more runs have begun', fn () => count(Ledger::of('slots')) >= $slots + 2);
        }

        $this->beginRound('last');
        $this->awaitBegun('background last', 'foreground last', 'closure last');
        $this->assertSame([], array_filter(array_count_values(Ledger::of('slots')), fn (int $n) => $n > 1));
        $this->assertSame('', $this->project->read('overlapped'));
    }

    public function testRunThatWasCutOffIsNotRepeatedAndOneThatWaitedRuns(): void
    {
        $this->prepare('$schedule->call(fn () => App\Ledger::add("task", "done"));' . self::CLOSURE);
        $this->server->start();
        $begun = $this->runNow();
        $this->awaitBegun('closure 0');
        $this->server->run('pogod queue pause schedule/laravel');
        $now = time();
        $this->project->await('the next run has a slot of its own', fn () => time() > $now + 1);
        $waiting = $this->runNow();

        $this->server->kill();
        $this->project->write('tasks.php', '<?php $schedule->call(fn () => App\Ledger::add("task", "done"));');
        $this->server->start()->run('pogod queue resume schedule/laravel');

        $this->awaitRun($begun, 'failed .* cut off.* the node that ran it was lost');
        $this->awaitRun($waiting, 'ok');
        $this->assertSame(['done', 'done'], Ledger::of('task'));
        $runs = json_decode($this->server->run('pogod cron history laravel --json'), true)['runs'];
        $this->assertSame(['', 'the node that ran it was lost'], array_column($runs, 'cut_off'));
    }

    public function testARunThatHangsDoesNotStopTheNext(): void
    {
        $this->prepare('$schedule->exec("sh task.sh hangs");');
        $this->project->replace('pogod.toml', "processes = 4\noverlap", "processes = 1\noverlap");
        $this->server->start();

        $this->runNow();
        $this->awaitBegun('hangs 0');
        $this->runNow();
        $this->project->await('both run', fn () => substr_count($this->project->read('begun'), 'hangs') === 2);
        $this->assertSame("hangs\n", $this->project->read('overlapped'));
    }

    public function testStopLetsBackgroundTasksFinish(): void
    {
        $this->prepare(self::BACKGROUND . '$schedule->exec("sh task.sh unlocked")->runInBackground();');
        $this->server->start();
        $this->runSchedule();
        $this->awaitBegun('background 0', 'unlocked 0');

        $this->server->process->signal(15);
        $log = fn () => $this->project->read('storage/logs/processes.log');
        $this->project->await('the node waits', fn () => str_contains($log(), 'waiting for the background'));
        $this->assertSame(1, $this->countMutexes());
        $this->beginRound('1');
        $this->awaitEndOfNode();

        $this->assertSame(['background'], Ledger::of('after'));
        $this->assertSame(0, $this->countMutexes());
        $this->assertSame([], $this->watches());
    }

    public function testRunThatIsStoppedOrCrashesReleasesItsOwnMutexesOnly(): void
    {
        $crash = '$schedule->call(fn () => exec("kill -KILL " . getmypid()))->name("crash")->withoutOverlapping()
            ->when(fn () => is_file("crash"));';
        $this->prepare($crash . self::FOREGROUND);
        $this->server->start();

        $first = $this->runNow();
        $this->awaitBegun('foreground 0');
        $this->assertStringContainsString('Deleting mutex', $this->artisan('schedule:clear-cache'));
        $second = $this->runNow();
        $this->project->await('both run', fn () => substr_count($this->project->read('begun'), 'foreground') === 2);

        $this->server->run("pogod queue delete schedule/laravel $first");
        $this->project->await('one is cleaned up', fn () => count($this->watches()) === 1);
        $this->assertSame(1, $this->countMutexes());

        $this->server->run("pogod queue delete schedule/laravel $second");
        $this->project->write('crash', '');
        $this->awaitRun($this->runNow(), 'failed .* cut off: PHP ended by SIGKILL');
        $this->project->await('all are cleaned up', fn () => $this->watches() === []);
        $this->assertSame(0, $this->countMutexes());
    }

    public function testNextRunReleasesWhatNoCleanerHas(): void
    {
        $this->prepare('$schedule->call(function () {
            App\Ledger::add("task", "begun");
            exit(3);
        })->name("task")->withoutOverlapping();');
        $this->project->replace('pogod.toml', 'timeout = "24h"', 'env = { PHP_BINARY = "/bin/true" }');
        $this->server->start();

        $this->awaitRun($this->runNow(), 'failed');
        $this->assertSame(1, $this->countMutexes());

        $this->project->await('the task runs again', function () {
            $this->awaitRun($this->runNow(), '(ok|failed)');

            return count(Ledger::of('task')) > 1;
        });
    }

    /** The application's clock stands still, so only schedule:interrupt can end the run. */
    public function testSubMinuteTasksMaintenanceModeAndCommands(): void
    {
        $this->prepare('
            $schedule->call(fn () => App\Ledger::add("usual", date("s", now()->timestamp)))
                ->everySecond()->name("usual");
            $schedule->call(fn () => App\Ledger::add("always", date("s", now()->timestamp)))
                ->everySecond()->evenInMaintenanceMode();');
        $this->project->replace('bootstrap/app.php', 'return $app;', '
            Carbon\Carbon::setTestNow(fn () => new Carbon\Carbon(
                "2098-01-01 00:00:0" . file_get_contents(dirname(__DIR__) . "/round")
            ));
            return $app;');
        $this->server->start();
        $second = function (int $second, string ...$tasks) {
            $this->beginRound("$second");
            foreach ($tasks as $task) {
                $this->project->await("$task has run in second $second", fn () => isset(Ledger::of($task)[$second]));
            }
        };

        $run = $this->runNow();
        $second(0, 'usual', 'always');
        $second(1, 'usual', 'always');
        $this->artisan('down');
        $second(2, 'always');
        $this->artisan('schedule:interrupt');
        $this->awaitRun($run, 'ok');

        $this->assertSame(['00', '01'], Ledger::of('usual'));
        $this->artisan('schedule:test --name=usual');
        $this->assertSame(['00', '01', '02'], Ledger::of('usual'));
        $this->assertSame(['00', '01', '02'], Ledger::of('always'));
    }

    public function testPauseAndResume(): void
    {
        $this->prepare('$schedule->call(fn () => App\Ledger::add("task", $_SERVER["argv"][1]));');
        $this->server->start();
        $pauses = class_exists(SchedulePauseCommand::class);

        $this->artisan($pauses ? 'schedule:pause' : 'down');
        $this->runSchedule();
        $this->assertSame([], Ledger::of('task'));

        $this->artisan($pauses ? 'schedule:resume' : 'up');
        $this->runSchedule();
        $this->assertSame(['schedule:run'], Ledger::of('task'));
    }

    /** Makes a project with these tasks, and a node that is not started yet. */
    private function prepare(string $tasks): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->replace('pogod.toml', "processes = 1\noverlap", "processes = 4\noverlap");
        $this->project->replace('pogod.toml', '"50s"', '"10m"');
        $this->project->write('tasks.php', "<?php $tasks");
        $this->project->write('task.sh', self::TASK);
        $this->beginRound('0');

        $this->project->boot();
        $this->server = new Server($this->project);
    }

    private function beginRound(string $round): void
    {
        $this->project->write('round.new', $round);
        rename("{$this->project->dir}/round.new", "{$this->project->dir}/round");
    }

    private function awaitBegun(string ...$notes): void
    {
        $begun = fn () => explode("\n", $this->project->read('begun'));
        $this->project->await(implode(', ', $notes) . ' have begun', fn () => !array_diff($notes, $begun()));
    }

    private function runNow(): string
    {
        return trim($this->server->run('pogod cron run laravel'));
    }

    private function awaitRun(string $id, string $outcome): void
    {
        $history = fn () => $this->server->run('pogod cron history laravel');
        $this->project->await("run $id is $outcome", fn () => preg_match("/$id .* $outcome\\b/", $history()));
    }

    private function stop(): void
    {
        $this->server->process->signal(15);
        $this->awaitEndOfNode();
    }

    private function awaitEndOfNode(): void
    {
        $this->project->await('the node has ended', fn () => !$this->server->process->isRunning());
    }

    private function countMutexes(): int
    {
        return substr_count($this->artisan('schedule:list'), 'Has Mutex');
    }

    /** @return list<string> */
    private function watches(): array
    {
        return glob(storage_path('framework/cache/pogod/*'));
    }
}
