<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Ledger;
use App\Step;
use App\UniqueStep;
use Closure;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Laravel\SerializableClosure\SerializableClosure;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\CacheTestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** What the queue and the scheduler keep in the default store. */
#[Group(Workers::ANY)]
final class CacheJobsTest extends CacheTestCase
{
    #[DataProvider('stores')]
    public function testOverlapLockEndsWithAKilledJobAndAUniqueLockDoesNot(string $store): void
    {
        $this->serveWith($store, workers: 1);
        $job = fn () => (new UniqueStep('job', 'crash wait', tries: 2))->through([new WithoutOverlapping('key')]);

        dispatch($job());
        $this->project->await('the job runs again, or has failed', fn () => count(Ledger::of('job')) === 2);
        $this->assertSame(['crash', 'wait'], Ledger::of('job'));
        $this->assertSame(2, $this->figures()['locks']['keys']);

        dispatch($job());
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();
        $this->assertSame(['crash', 'wait'], Ledger::of('job'));
        $this->project->await('both locks are free', fn () => $this->figures()['locks']['keys'] === 0);
    }

    #[TestWith([null, 'crash succeed', 2, ['crash', 'succeed']])]
    #[TestWith([null, 'crash', 1, ['crash', 'MaxAttemptsExceededException']])]
    #[TestWith([null, 'crash', 9, ['crash', 'crash', 'crash', 'MaxAttemptsExceededException']])]
    #[TestWith(['pogod-locks', 'crash succeed', 2, ['crash', 'succeed']])]
    #[Group(Workers::ON_NODE)]
    public function testAnyOverlapLockOfAKilledJobIsFreed(?string $store, string $plan, int $tries, array $noted): void
    {
        $store === null ? $this->serve(workers: 1) : $this->serveWith($store, workers: 1);
        $middleware = (new WithoutOverlapping('key'))->withPrefix('own:')->shared()->dontRelease();

        $until = $tries === 9 ? ['retryUntil' => now()->addHour()] : []; // the node fails that one, by max_crashes
        dispatch((new Step('job', $plan, ...$until, tries: $tries, backoff: 0))->through([$middleware]));
        $this->awaitEmptyQueues();
        $this->assertSame([$noted, true], [Ledger::of('job'), Cache::lock('own:key')->get()]);
    }

    #[Group(Workers::ON_NODE)]
    public function testTheOverlapLockOfAKilledJobIsFreedAlsoAfterARelease(): void
    {
        $this->serve(workers: 1);
        $throttle = new SerializableClosure((static fn (Step $job, Closure $next) =>
            $job->attempts() === 2 ? $job->release() : $next($job))->bindTo(null, Step::class));
        $middleware = (new WithoutOverlapping('key'))->withPrefix('own:')->shared()->dontRelease();

        dispatch((new Step('job', 'crash succeed', tries: 3, backoff: 0))->through([$throttle, $middleware]));
        $this->awaitEmptyQueues();
        $this->assertSame([['crash', 'succeed'], true], [Ledger::of('job'), Cache::lock('own:key')->get()]);
    }

    public function testAJobThatHasReleasedItselfKeepsItsOverlapLock(): void
    {
        $this->serve(workers: 2);
        $middleware = (new WithoutOverlapping('key'))->dontRelease();

        dispatch((new Step('job', 'release+wait succeed', tries: 2))->through([$middleware]));
        $this->awaitEmptyQueues();
        Ledger::add('gate', 'open');
        $this->assertSame(['release+wait'], Ledger::of('job'));
    }

    public function testAtThePreviousLevelAUniqueLockIsTakenBeforeItsPush(): void
    {
        $this->install('pogod-locks');
        $this->project->replace('pogod.toml', "[queue]\n", "[node]\nfeature_level = 6\n[queue]\n");
        $this->start();
        $this->assertFalse(json_decode(Workers::client()->lockLook('any'))->with_push);

        $twice = fn (int $id) => array_map(fn () => dispatch(new UniqueStep('job', uniqueId: $id)) && true, [1, 2]);
        $twice(1);
        Pogod::together(fn () => [$twice(1), $twice(2)]);

        $this->assertSame([2, 2], [Queue::size(), $this->figures()['locks']['keys']]);
    }

    public function testUniqueJobFromBeforeTheSwitchFreesItsLockInTheFormerStore(): void
    {
        $this->serveWith('pogod-locks', workers: 1);
        $job = new UniqueStep('job');
        $former = new UniqueLock(Cache::store('file'));
        $this->assertTrue($former->acquire($job));

        DB::transaction(fn () => (new UniqueLock(Cache::store()))->release($job)); // an error there could abort it
        $this->assertFalse($former->acquire($job));

        Queue::push($job);
        $this->awaitEmptyQueues();
        $this->assertTrue($former->acquire($job));
    }

    public function testWorkerWithTheFormerStoreFreesAUniqueLockInPogod(): void
    {
        $this->serveWith('pogod-locks');
        foreach ([new UniqueStep('done'), new UniqueStep('failed', 'throw')] as $job) {
            dispatch($job);
            $this->assertFalse(app(UniqueLock::class)->acquire($job));

            $this->server->run('CACHE_STORE=file CACHE_DRIVER=file ' . Workers::php() . ' artisan queue:work --once');
            $this->assertTrue(app(UniqueLock::class)->acquire($job), $job->name);
            app(UniqueLock::class)->release($job);
        }
        $this->assertCount(1, app('queue.failer')->all());
    }

    public function testDebounceIsSharedThoughTheNamedStoreIsLocal(): void
    {
        if (!class_exists(DebounceLock::class)) {
            $this->markTestSkipped('Laravel lacks DebounceLock.');
        }
        $this->install('pogod-locks');
        $this->project->replace('.env', 'POGOD_CACHE_VALUES=file', 'POGOD_CACHE_VALUES=array');
        $this->start(workers: 1);

        dispatch(new Step('first', 'wait'));
        foreach (['superseded', 'last'] as $name) {
            dispatch(new DebouncedStep($name))->delay(0);
        }
        Ledger::add('gate', 'open');
        $this->awaitEmptyQueues();
        $this->assertSame([[], ['succeed']], [Ledger::of('superseded'), Ledger::of('last')]);
    }

    public function testRestartReachesWorkersThoughTheNamedStoreIsLocal(): void
    {
        $this->install('pogod-locks');
        $this->project->replace('.env', 'POGOD_CACHE_VALUES=file', "POGOD_CACHE_VALUES=array\nQUEUE_SLEEP=0.1");
        $this->start(workers: 1);
        $boots = function (): int {
            dispatch(new Step('job', 'litter'));
            $this->awaitEmptyQueues();

            return count(array_unique(Ledger::of('booted')));
        };

        $this->assertSame(1, $boots());
        $this->artisan('queue:restart');
        $this->project->await('the worker has booted again', fn () => $boots() > 1);
    }

    public function testPauseFromBeforeTheSwitchHoldsUntilItIsEnded(): void
    {
        if (!method_exists(QueueManager::class, 'pause')) {
            $this->markTestSkipped('Laravel cannot pause queues.');
        }
        $this->serveWith('pogod-locks');
        $paused = fn () => Queue::isPaused('pogod', 'default');
        $pauseInFile = fn () => Cache::store('file')->forever('illuminate:queue:paused:pogod:default', true);

        $pauseInFile();
        $this->assertTrue($paused());
        Queue::resume('pogod', 'default');
        $this->assertFalse($paused());

        $this->artisan('queue:pause pogod:default');
        Cache::store('file')->flush();
        $this->project->await('this process sees the pause', $paused);

        $pauseInFile();
        Queue::pauseFor('pogod', 'default', 1);
        $this->project->await('the pause has ended', fn () => !$paused());
    }

    #[DataProvider('stores')]
    public function testMutexesOfTheSchedulerAreLocks(string $store): void
    {
        $this->serveWith($store);
        $time = now();
        $task = fn (Schedule $schedule) => $schedule->exec('true')->onOneServer()->withoutOverlapping();
        $mayRun = function (?string $store = null) use ($task, $time): array {
            $event = $task($schedule = (new Schedule())->useCache($store));

            return [$schedule->serverShouldRun($event, $time), $event->mutex->create($event)];
        };

        $this->assertSame([true, true], $mayRun());
        Cache::flush();
        $this->assertSame([false, false], $mayRun());
        $this->assertSame([true, true], $mayRun('array'));
        $this->assertSame(2, $this->figures()['locks']['keys']);
    }
}
