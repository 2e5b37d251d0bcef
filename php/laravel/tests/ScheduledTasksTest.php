<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Support\Carbon;
use Pogod\Laravel\Schedule\Description;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Scheduled\Keys;
use Pogod\Tests\Server;

/** The node learns of each task and each run, and the tasks notice nothing of it. */
final class ScheduledTasksTest extends TestCase
{
    protected function tearDown(): void
    {
        Carbon::setTestNow();
        parent::tearDown();
    }

    public function testALoudTaskIsCutAndOneWithATimeInItsCommandStaysTheSame(): void
    {
        $this->prepare(<<<'PHP'
            $cut = 'until [ $(stat -Lc %s /proc/$$/fd/1) -lt 9000 ]; do sleep 0.1; done';
            $schedule->exec("timeout 120 sh -c 'seq 400000; $cut; echo cut'")->name('loud');
            $schedule->exec('false', ['--since' => now()->format('Y-m-d H:i:s.u')]);
            PHP);
        $this->server->start();
        $this->runSchedule();
        $this->runSchedule();

        $this->assertLastRun('loud', 'ok', '', substr(implode("\n", range(399000, 400000)) . "\ncut\n", -4096));
        $this->assertCount(2, $this->tasks());
        $this->assertSame(2, $this->tasks()[0]['runs']);
    }

    public function testATaskAtTheEndOfTheMonthStaysTheSame(): void
    {
        $this->prepare(<<<'PHP'
            Illuminate\Support\Carbon::setTestNow(@file_get_contents(base_path('clock')) ?: null);
            $schedule->call(fn () => now()->month !== 3)->name('billing')->lastDayOfMonth('23:59');
            $schedule->call(fn () => null)->name('fixed')->monthlyOn(31);
            if (now()->month === 4) {
                $schedule->call(fn () => null)->name('fixed')->monthlyOn(30);
            }
            PHP);
        $this->server->start();
        $billingAt = function (string $time): array {
            $this->project->write('clock', "2090-$time");
            $this->runSchedule();

            return $this->task('billing');
        };

        $march = $billingAt('03-31 23:59');
        $this->assertSame([1, 1], [$march['runs'], $march['failed']]);

        $april = $billingAt('04-30 23:59');
        $this->assertSame([$march['id'], 2, 1], [$april['id'], $april['runs'], $april['failed']]);
        $this->assertCount(2, $this->tasks('fixed'));

        Carbon::setTestNow('2090-04-01');
        $fixed = Description::of(app(Schedule::class)->exec('true')->monthlyOn(30), new Keys());
        $this->assertSame(hash('xxh64', serialize(['true', '0 0 30 * * (UTC)'])) . '-1', $fixed->key);
    }

    public function testEachKindOfTaskHasItsResultAndOutput(): void
    {
        $this->prepare(<<<'PHP'
            $schedule->call(fn () => print('hello'))->name('twin');
            $schedule->call(fn () => throw new LogicException("bad \xff"))->name('twin');
            $schedule->call(fn () => false);
            $schedule->job(new App\Step('job'));
            $schedule->command('missing');
            $piped = $schedule->exec('sh -c "seq 5000; exit 4"')->name('long');
            $piped->after(fn () => App\Ledger::add('seen', $piped->output));
            $schedule->exec('echo new')->name('own')->appendOutputTo('own.log')
                ->onSuccess(fn (Illuminate\Support\Stringable $output) => App\Ledger::add('seen', "$output"));
            $schedule->exec('sh -c "echo behind; exit 5"')->name('background')->runInBackground();
            $schedule->exec('sh -c "exit 6"', [microtime()])->name('dated')->runInBackground();
            $schedule->exec('true')->name('unready')->before(fn () => throw new Exception('not ready'));
            $schedule->exec('true')->name('when')->when(false);
            $schedule->exec('true')->name('elsewhere')->environments('nowhere');
            $schedule->exec('true')->name('never')->cron('0 0 31 2 *');
            $locked = $schedule->exec('true')->name('locked')->withoutOverlapping();
            Illuminate\Support\Facades\Cache::lock($locked->mutexName(), 600)->get();
            PHP);
        $this->project->write('own.log', "old\n");
        $this->server->start();
        $this->runSchedule();
        $this->project->await('the background task has ended', fn () => $this->task('background')['runs']);
        $this->project->await('the dated one has ended', fn () => $this->task('dated')['runs']);

        $this->assertLastRun('dated', 'failed', 'exit code 6', '');
        $this->assertLastRun('background', 'failed', 'exit code 5', "behind\n");
        $this->assertLastRun('own', 'ok', '', "new\n");
        $this->assertLastRun('long', 'failed', 'exit code 4', substr(implode("\n", range(1, 5000)) . "\n", -4096));
        $this->assertLastRun('App\Step', 'ok', '', '');
        $this->assertLastRun('Closure in tasks.php:3', 'failed', 'it has returned false', '');
        $this->assertSame(['/dev/null', "old\nnew\n"], Ledger::of('seen'));
        $this->assertStringContainsString('is not defined', $this->server->run('pogod cron tasks missing'));
        $this->assertSame('Exception: not ready', $this->task('unready')['problem']);
        $this->assertStringContainsString('when()', $this->task('when')['skip_reason']);
        $this->assertSame('its last run has not ended', $this->task('locked')['skip_reason']);
        $this->assertNull($this->task('never')['next_at']);
        $this->assertSame([], $this->tasks('elsewhere'));
        $this->assertSame(["LogicException: bad \u{FFFD}", ''], array_column($this->tasks('twin'), 'problem'));
        $this->assertLastRun($this->tasks('twin')[1]['id'], 'ok', '', 'hello');

        // A deployment removes all but one, and the application is down.
        $this->project->write('tasks.php', '<?php $schedule->exec("true")->name("long");');
        $this->artisan('down');
        $this->runSchedule();
        $this->assertSame(['the application is in maintenance mode'], array_column($this->tasks(), 'skip_reason'));
        $this->assertSame(1, $this->task('long')['failed']);
        $runs = storage_path('framework/cache/pogod-runs');
        touch("$runs/lost-machine@1", strtotime('-8 days'));
        touch("$runs/other-machine@1", strtotime('-2 days'));
        $this->project->await('only the file of the other machine is left', function () use ($runs): bool {
            $this->runSchedule();

            return glob("$runs/*") === ["$runs/other-machine@1"];
        });
    }

    public function testATaskThatIsCutOffHasFailed(): void
    {
        $this->prepare(<<<'PHP'
            $schedule->exec('sh -c \'echo last words; kill -KILL $PPID $$\'')->name('background')->runInBackground();
            $schedule->call(fn () => ini_set('memory_limit', '64M') . str_repeat('x', 1 << 30))->name('greedy');
            PHP);
        $this->server->start()->run('pogod cron run laravel');
        $this->project->await('both have failed', fn () => array_column($this->tasks(), 'failed') === [1, 1]);

        $this->assertLastRun('background', 'cut_off', 'its processes have ended without a result', "last words\n");
        $this->assertSame('cut_off', $this->task('greedy')['last_run']['outcome']);
        $this->assertStringContainsString('Allowed memory size', $this->server->run('pogod cron tasks greedy'));
    }

    public function testAWorkerReportsATaskThatEndedWhileTheNodeWasAway(): void
    {
        $this->prepare(<<<'PHP'
            $schedule->exec('timeout 120 sh -c "until test -e gate; do sleep .05; done; echo done"')
                ->name('background')->runInBackground();
            PHP);
        $this->server->start();
        $this->runSchedule();
        $this->server->kill();

        $this->project->write('gate', '');
        $notes = fn (): string => $this->project->run('cat storage/framework/cache/pogod-runs/*');
        $this->project->await('the task has ended', fn () => str_contains($notes(), 'ended_at'));
        $this->project->replace('pogod.toml', 'processes = 0', 'processes = 1');
        $this->server->start();

        $outcome = fn (): string => $this->task('background')['last_run']['outcome'];
        $this->project->await('its result has come', fn () => $outcome() === 'ok');
        $this->assertLastRun('background', 'ok', '', "done\n");
    }

    /** The application's clock jumps a second with each run, until the minute is over. */
    public function testASubMinuteTaskIsCountedWithFewReports(): void
    {
        $this->prepare(<<<'PHP'
            $schedule->call(function () {
                App\Ledger::add('ran', 'once');
                Carbon\Carbon::setTestNow(now()->addSecond());
            })->name('often')->everySecond();
            PHP);
        $frozen = 'Carbon\Carbon::setTestNow("2098-01-01 00:00:45"); return $app;';
        $this->project->replace('bootstrap/app.php', 'return $app;', $frozen);
        $this->server->start('POGOD_LOG_LEVEL=debug pogod serve');
        $this->runSchedule();

        $this->assertSame(15, count(Ledger::of('ran')));
        $this->assertSame(15, $this->task('often')['runs']);
        $reports = substr_count($this->project->read('storage/logs/processes.log'), '/schedules/laravel/tasks');
        $this->assertContains($reports, range(4, 14));
    }

    public function testTasksRunWhileTheNodeTakesNoReports(): void
    {
        $this->prepare(<<<'PHP'
            $signal = fn (string $name) => exec("kill -$name " . file_get_contents('node.pid'));
            $schedule->call(fn () => $signal('STOP'))->name('freeze');
            foreach (range(1, 30) as $n) {
                $schedule->call(fn () => App\Ledger::add('ran', "$n"))->name("task $n");
            }
            $schedule->call(fn () => $signal('CONT'))->name('thaw');
            PHP);
        $this->server->start();
        $this->project->write('node.pid', (string) $this->server->process->getPid());
        $this->runSchedule();
        $once = array_fill(0, 32, 1);
        $this->project->await('each run has counted once', fn () => array_column($this->tasks(), 'runs') === $once);

        $this->assertCount(30, Ledger::of('ran'));
        $this->assertSame('', $this->project->read('storage/logs/laravel.log'));
    }

    public function testTheNextTimeIsTheOneAtWhichLaravelRunsIt(): void
    {
        $this->prepare('');
        $cases = [
            // The clock skips an hour, and then it repeats one.
            ['30 2 * * *', '2030-03-30 12:00'],
            ['*/20 * * * *', '2030-03-31 00:50'],
            ['30 2 * * *', '2030-10-27 00:10'],
            ['30 2 * * *', '2030-10-27 01:10'],
            ['* * * * *', '2030-10-27 01:10'],
        ];
        foreach ($cases as [$expression, $utc]) {
            $task = app(Schedule::class)->exec('true')->cron($expression)->timezone('Europe/Berlin');
            Carbon::setTestNow($now = Carbon::parse($utc, 'UTC'));
            $next = Description::next($task);

            do {
                Carbon::setTestNow($now = $now->addMinute());
            } while (!$task->isDue(app()));
            $this->assertSame($now->getTimestamp(), $next->getTimestamp(), "$expression after $utc");
        }
    }

    /** Makes a project with these tasks, and a node that is not started yet. */
    private function prepare(string $tasks): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->replace('pogod.toml', "[web]\n", "[web]\nenabled = false\n");
        $this->project->replace('pogod.toml', '"50s"', '"10m"');
        $this->project->write('tasks.php', "<?php $tasks");
        $this->project->boot();
        $this->server = new Server($this->project);
    }

    /** @return list<array<string, mixed>> all, or those with a name */
    private function tasks(?string $name = null): array
    {
        $all = json_decode($this->server->run('pogod cron tasks --json'), true)['tasks'];

        return array_values(array_filter($all, fn (array $task) => $task['name'] === ($name ?? $task['name'])));
    }

    /** @return array<string, mixed> */
    private function task(string $name): array
    {
        return $this->tasks($name)[0];
    }

    private function assertLastRun(string $task, string $outcome, string $error, string $output): void
    {
        $run = json_decode($this->server->run('pogod cron tasks --json ' . escapeshellarg($task)), true)['runs'][0];

        $this->assertSame([$outcome, $error, $output], [$run['outcome'], $run['error'], $run['output']], $task);
    }
}
