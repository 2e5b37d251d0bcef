<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Customer;
use App\Greeter;
use App\Journey;
use App\Ledger;
use App\Letter;
use App\Step;
use App\Tracker;
use App\UniqueJourney;
use App\UniqueStep;
use App\Welcome;
use Illuminate\Notifications\SendQueuedNotifications;
use Illuminate\Queue\Events\JobExceptionOccurred;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Laravel\SignalRefused;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;
use Throwable;

/** Where steps meet the older features of Laravel's queue. */
#[Group(Workers::ANY)]
final class StepsTest extends StepsTestCase
{
    public function testWaitIsNoExceptionAndHoldsBatchChainAndUniqueLock(): void
    {
        $this->serve(workers: 0);
        Queue::exceptionOccurred(fn (JobExceptionOccurred $event) => Ledger::add('exceptions', 'seen'));
        Bus::pipeThrough([fn (object $job, callable $next) => rescue(fn () => $next($job))]);
        $handler = static fn (Journey $job) => [$job->note('one'), $job->sleep('nap', 0), $job->waitFor('go')];

        $first = (new Journey($handler, key: 1, tries: 1, maxExceptions: 1))->through([new ThrottlesExceptions(1)]);
        $batch = Bus::batch([[$first, new Step('second')]])->dispatch();
        $this->work(2);
        $this->assertSame([2, 1], [$batch->fresh()->pendingJobs, Queue::size()]);
        $first->signal('go');
        $this->work(2);
        $this->assertSame([true, ['one']], [$batch->fresh()->finished(), Ledger::of('steps')]);

        $id = Queue::push(new UniqueJourney(static fn (Journey $job) => $job->waitFor('go')));
        dispatch(new UniqueJourney($handler));
        $this->work(3);
        dispatch(new UniqueJourney());
        $this->assertSame(2, Queue::size());
        $this->assertTrue(Steps::signalJob($id, 'go'));
        $this->work();
        $this->assertSame([1, [], ''], [Queue::size(), Ledger::of('exceptions'), $this->log()]);
    }

    public function testNodeIsToldOfAWaitAfterTheMiddlewareAndASignalMayComeFirst(): void
    {
        $this->serve(workers: 0);
        Bus::pipeThrough([function (Journey $job, callable $next): void {
            $next($job);
            Ledger::add('reserved', (string) Queue::reservedSize());
            $job->signal('go', 'in time');
        }]);
        $id = Queue::push(new Journey(static fn (Journey $job) => $job->note($job->waitFor('go')), key: 1, tries: 1));
        $this->work(2);

        $this->assertSame(['reserved' => ['1', '1'], 'steps' => ['in time']], Ledger::all());
        $this->assertSame([$id], array_column($this->jobs('completed'), 'id'));
    }

    public function testHandlerThatCatchesThrowableDoesNoHarm(): void
    {
        $this->serve(workers: 0);
        $ways = ['fail', 'release', 'delete', 'throw', 'step', 'return'];
        foreach ($ways as $way) {
            Queue::push((new Journey(static function (Journey $job) use ($way): void {
                try {
                    $job->sleep('nap', 3600);
                } catch (Throwable $e) {
                    match ($way) {
                        'throw' => throw new RuntimeException('wrapped', previous: $e),
                        'step' => $job->note('harm'),
                        'return' => null,
                        default => $job->$way(),
                    };
                }
            }, tries: 1))->chain([new Step('next')]));
        }
        $this->work(count($ways));

        $this->assertSame(array_fill(0, 6, 'nap'), collect($this->jobs('delayed'))->pluck('awaits.name')->all());
        $this->assertSame([6, []], [Queue::size(), Ledger::all()]);
    }

    public function testLostJobIsNotFailedAndPushesNothing(): void
    {
        $this->serve(workers: 0);
        dispatch((new Journey(static function (Journey $job): void {
            $job->step('lose', static function () use ($job): void {
                dispatch(new UniqueStep('child'));
                Workers::settle($job->job, Outcome::postpone(3600));
            });
            Ledger::add('went', 'on');
        }, tries: 1))->chain([new Step('next')]));
        $this->work();

        $this->assertSame([[], 1, []], [Ledger::all(), Queue::size(), $this->jobs('failed')]);
        $this->assertMatchesRegularExpression('/^[^\n]*WARNING: Job .* stops at step "lose".*\s*$/', $this->log());
        dispatch(new UniqueStep('child'));
        $this->assertSame(2, Queue::size());
    }

    public function testAllThatAStepDispatchesIsPushedOnceWithItsResult(): void
    {
        $this->serve(workers: 0);
        config(['mail' => ['default' => 'array', 'mailers' => ['array' => ['transport' => 'array']]]]);
        Event::listen('greeting', Greeter::class);
        dispatch(new Journey(static function (Journey $job): void {
            $result = $job->step('all', static function (): object {
                Bus::chain([new Step('chain'), new Step('later')])->dispatch();
                Bus::batch([new Step('batch'), new Journey(key: 1), new Step('batch')])->dispatch();
                Queue::bulk([new Step('bulk'), new Step('bulk', delay: 3600)]);
                DB::transaction(static fn () => [dispatch(new Step('commit'))->afterCommit()] && true);
                app('mailer')->queue(new Letter(Customer::withId(1)));
                dispatch(new SendQueuedNotifications(Customer::withId(1), new Welcome(null)));
                event('greeting', [new Welcome(null)]);
                dispatch(new UniqueStep('unique'));
                Ledger::add('size', (string) Queue::size());

                return Journey::isFirst() ? throw new RuntimeException('once') : dispatch(static fn () => null);
            });
            Ledger::add('result', json_encode($result));
            $job->sleep('nap', 3600);
        }, tries: 2));
        $this->work(2);

        $this->assertSame([['1', '1'], ['null'], 13], [Ledger::of('size'), Ledger::of('result'), Queue::size()]);
        $this->assertTrue((new Journey(key: 1))->signal('go'));
        dispatch(new UniqueStep('unique'));
        $this->assertSame(13, Queue::size());
    }

    public function testStepThatFailsReleasesOrDeletesItsJob(): void
    {
        $this->serve(workers: 0);
        $run = function (string $way): array {
            Queue::push(new Journey(static function (Journey $job) use ($way): void {
                $job->step('settle', static function () use ($job, $way): void {
                    dispatch(new UniqueStep('child', uniqueId: $way))->onQueue($way);
                    $way === 'postpone' ? $job->job->postpone(3600) : $job->$way($way === 'fail' ? 'no' : 3600);
                });
                $job->note('next');
            }, tries: 2));
            $this->work();

            $pushed = Queue::size($way);
            dispatch(new UniqueStep('child', uniqueId: $way))->onQueue($way);

            return [$pushed, Queue::size($way), Queue::delayedSize()];
        };

        $this->assertSame([0, 1, 0], $run('fail'));
        $this->assertSame([1, 1, 0], $run('delete'));
        $this->assertSame([0, 1, 1], $run('release'));
        $this->assertSame([0, 1, 2], $run('postpone'));
        $this->assertSame([['failed' => ['ManuallyFailedException']], ''], [Ledger::all(), $this->log()]);
        $this->assertSame([1, [0]], [Queue::size('mourners'), array_column($this->jobs('failed'), 'step_count')]);
    }

    public function testJobIsNeverReplacedByACopyWithoutItsSteps(): void
    {
        $this->serve(workers: 0);
        $ids = [];
        foreach (['release release', 'delete release', 'release throw', 'release fail'] as $plan) {
            $ids[] = Queue::push(new Journey(static function (Journey $job) use ($plan): void {
                $job->note($plan);
                foreach (explode(' ', $plan) as $way) {
                    $way === 'throw' ? throw new RuntimeException('broke') : $job->$way();
                }
            }, tries: 2));
        }
        $this->work(9);

        $this->assertSame([4, 4, 0], [count(Ledger::of('steps')), count(Ledger::of('failed')), Queue::size()]);
        $this->assertEqualsCanonicalizing($ids, array_column($this->jobs('failed'), 'id'));
    }

    /** Laravel calls a job that a listener has released, and records one that fails after it was put back. */
    public function testListenersDoNotPartAJobFromItsSteps(): void
    {
        $this->serve(workers: 0);
        $id = Queue::push(new Journey(static function (Journey $job): void {
            $job->note('charge');
            $job->sleep('nap', 0);
            $job->job->postpone(3600);
        }, tries: 2));
        $this->work();

        $release = fn (JobProcessing $event) => $event->job->attempts() === 1 ? $event->job->release() : null;
        Queue::before($release);
        Queue::before($release);
        $this->work();
        $this->assertSame([['charge'], [$id]], [Ledger::of('steps'), array_column($this->jobs('ready'), 'id')]);

        Queue::after(fn () => throw new RuntimeException('broke'));
        $this->work();
        $this->assertSame([[$id], 1], [array_column($this->jobs('delayed'), 'id'), Queue::size()]);
        $this->assertSame([], $this->jobs('failed'));
    }

    #[Group(Workers::ON_NODE)]
    public function testPostponingWithoutANodeMakesNoCopy(): void
    {
        $this->serve(workers: 0);
        $id = Queue::push(new Journey(tries: 2));
        $job = new PogodJob(app(), 'pogod', json_decode(pogo_queue_reserve(['default']), true));

        $this->server->kill();
        $this->assertTrue($job->postpone()); // it is owed, as a release would be
        $this->server->start()->connect();
        pogo_queue_reserve(['default']); // the job outlives the node until its worker asks again

        $isBack = fn () => array_column($this->jobs('ready'), 'id') === [$id];
        $this->project->await('the job is back', $isBack);
        $this->assertSame(1, Queue::size());
    }

    #[TestWith(['pogod'])]
    #[TestWith(['file'])]
    public function testLostAttemptKeepsNoLockFromTheNext(string $store): void
    {
        $this->serve(workers: 0);
        config(['cache.default' => $store]);
        dispatch(new Journey(static fn (Journey $job) => $job->step('lose', static function () use ($job): void {
            Workers::settle($job->job, Outcome::postpone(3600));
            try {
                dispatch(new UniqueStep('child'));
            } finally {
                // The next attempt comes to the same line while this one is still in its step.
                $job->job->attempt()->aside(static function (): void {
                    dispatch(new UniqueStep('child'));
                });
            }
        })));
        $this->work();

        $this->assertSame([2, []], [Queue::size(), $this->jobs('failed')]);
    }

    public function testChildThatIsDroppedForItsKeyKeepsNoLock(): void
    {
        $this->serve(workers: 0);
        dispatch(new UniqueJourney(key: 1, uniqueId: 'a'))->delay(3600);
        dispatch(new Journey(static function (Journey $job): void {
            $job->step('child', static fn () => dispatch(new UniqueJourney(key: 1, uniqueId: 'b')));
        }));
        $this->work();

        dispatch(new UniqueJourney(key: 2, uniqueId: 'b'));
        $this->assertSame(2, Queue::size());
    }

    public function testStepInATransactionIsRefusedBeforeItsWork(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static fn (Journey $job) => DB::transaction(static fn () => $job->note('inside'))));
        $this->work();

        $this->assertSame(['failed' => ['LogicException']], Ledger::all());
    }

    public function testLimitsOfLaravelCountOverTheWholeJob(): void
    {
        $this->serve(workers: 0);
        $handler = static function (Journey $job): void {
            throw_if(Journey::isFirst("first $job->key"), 'before the sleep');
            $job->sleep('nap', 0);

            throw new RuntimeException('after the sleep');
        };
        dispatch(new Journey($handler, key: 1, tries: 2));
        dispatch(new Journey($handler, key: 2, tries: 9, maxExceptions: 2));
        $this->work(6);
        $this->assertSame([2, 2], array_column($this->jobs('failed'), 'attempts'));

        dispatch(new Journey(static fn (Journey $job) => $job->sleep('nap', 0), retryUntil: time() + 3600));
        $this->work();
        Carbon::setTestNow(now()->addDay());
        $this->work();
        $this->assertSame('MaxAttemptsExceededException', last(Ledger::of('failed')));

        dispatch(new Journey(static fn (Journey $job) => $job->sleep('hour', now()->addHour())));
        $this->work();
        $this->assertEqualsWithDelta(time() + 3600, strtotime($this->awaitStop('hour')['due_at']), 600);
    }

    public function testRefusalOfTheNodeIsAnExceptionOfTheJob(): void
    {
        $this->serve(workers: 0);
        dispatch(new Journey(static function (Journey $job): void {
            $job->step('large', static fn () => str_repeat('x', (1 << 20) - 100));
            $job->sleep(str_repeat('n', 200), 3600);
        }));
        $this->work();

        $this->assertSame([['StepException'], 0], [Ledger::of('failed'), Queue::size()]);
    }

    public function testSignalFindsTheJobAsItsDispatchDoes(): void
    {
        $this->serve(workers: 0);
        config(['queue.default' => 'sync', 'queue.connections.shop' => ['driver' => 'pogod', 'queue' => 'orders']]);
        $refusal = fn (object $job) => $this->thrownBy(fn () => $job->signal('go'));
        $job = fn (mixed $key) => (new Journey(key: $key))->onConnection('shop');

        $this->assertInstanceOf(SignalRefused::class, $refusal($job(1)));
        foreach ([1, Customer::withId(1), str_repeat('é', 300)] as $key) {
            dispatch($job($key));
            dispatch($job($key))->onQueue('urgent')->delay(3600);
            $this->assertSame([true, false], [$job($key)->signal('go'), $job($key)->signal('go')]);
            $this->assertTrue($job($key)->onQueue('urgent')->delay(5)->signal('go'));
        }
        $this->assertSame('App\Journey:1', $this->jobs('ready', 'orders')[0]['unique_key']);
        $this->assertFalse($refusal($job(2))->isTooLate);
        $this->assertStringContainsString('give it a method signalKey()', $refusal($job(null))->getMessage());
        $this->assertInstanceOf(LogicException::class, $refusal(new Journey(key: 1)));

        $late = (new Journey(static fn (Journey $job) => [$job->waitFor('go', 0), $job->sleep('nap', 3600)], key: 1));
        dispatch($late->onConnection('pogod'));
        $this->work(2);
        $this->assertTrue($refusal($late)->isTooLate);
    }

    public function testSecondJobWithTheKeyIsDroppedAndABatchWithOneIsRefused(): void
    {
        $this->serve(workers: 0);
        $id = Queue::push(new UniqueJourney(key: 1));
        $this->assertSame($id, Queue::push(new UniqueJourney(key: 1)));
        dispatch(new UniqueJourney(key: 1));

        $batch = Bus::batch([new Step('a'), new UniqueJourney(key: 2), new UniqueJourney(key: 1), new Step('b')]);
        $refusal = $this->thrownBy($batch->dispatch(...));
        $this->assertStringContainsString('[App\UniqueJourney:1]', $refusal->getMessage());
        $this->assertSame([$id], array_column($this->jobs('ready'), 'id'));

        dispatch(new UniqueJourney(key: 2)); // the job that was dropped has not kept the lock
        $this->assertSame(2, Queue::size());
    }

    public function testQueuedListener(): void
    {
        $this->serve(workers: 0);
        Event::listen('joined', Tracker::class);
        event('joined', [Customer::withId(3)]);
        $this->work();
        Steps::signalKey(Tracker::class, 3, 'answer', 'hello');
        $this->work();

        $this->assertSame([['greeted 3', 'hello'], 0], [Ledger::of('tracker'), Node::status('default')[0]['released']]);
    }
}
