<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Journey;
use App\Ledger;
use App\Operator;
use App\Part;
use App\SecretWorkflow;
use App\UniqueStep;
use App\Workflow;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\Repository;
use Illuminate\Database\Eloquent\ModelNotFoundException;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobRetryRequested;
use Illuminate\Queue\Failed\FileFailedJobProvider;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Context;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;
use RuntimeException;

/** all() and tryStep(), beside what Laravel has for jobs. */
#[Group(Workers::ANY)]
final class WorkflowTest extends WorkflowTestCase
{
    public function testChildrenComeInAnyForm(): void
    {
        dispatch(new Workflow(static fn (Workflow $job) => $job->gather(static function (): iterable {
            Ledger::add('made', 'once');
            yield 'array' => Workflow::of([new Part('a'), new Part('b')]);
            yield 'none' => Workflow::of([]);
            yield 7 => new Workflow(static fn (Workflow $job) => $job->gather(collect(['x' => new Part('c')])));
        })));
        $this->work();

        $this->assertSame('{"array":["a","b"],"none":[],"7":{"x":"c"}}', last(Ledger::of('all')));
        $this->assertSame([['once'], ''], [Ledger::of('made'), $this->log()]);
    }

    #[TestWith(['throw succeed', '["a"]', 0])]
    #[TestWith(['delete', '["a"]', 0])]
    #[TestWith(['delete+release succeed', '["a"]', 0])]
    #[TestWith(['release+release succeed', '["a"]', 0])]
    #[TestWith(['release+delete fail', 'failed', 2])]
    #[TestWith(['delete+release fail', 'failed', 2])]
    #[TestWith(['delete+fail', 'failed', 2])]
    #[TestWith(['delete+throw', 'failed', 2])]
    #[TestWith(['throw delete+throw', 'failed', 2])]
    #[TestWith(['release+fail succeed', 'failed', 2])]
    #[TestWith(['release+throw', 'failed', 2])]
    #[TestWith(['fail+release', 'failed', 2])]
    public function testTheParentLearnsTheTrueEnd(string $plan, string $end, int $failed): void
    {
        dispatch(Workflow::of([new Part('a', $plan, tries: 2)], tries: 5));
        $this->work();

        $this->assertSame([$end], Ledger::of('all'));
        $this->assertSame($failed ? ['ChildrenFailed'] : [], Ledger::of('failed'));
        $this->assertCount($failed, $this->jobs('failed', $this->queue));
    }

    public function testAChildThatAListenerReleasesRunsOnce(): void
    {
        dispatch(Workflow::of([new Part('a', tries: 2)]));
        $this->workOnce();
        Queue::before(fn (JobProcessing $event): mixed => Journey::isFirst() ? $event->job->release() : null);
        $this->work();

        $this->assertSame([['["a"]'], ['succeed']], [Ledger::of('all'), Ledger::of('a')]);
    }

    public function testAChildWithoutItsModelFails(): void
    {
        dispatch(new Workflow(static fn (Workflow $job) => $job->gather([new Part('a', lacksModel: true)])));
        $this->work();

        $this->assertSame(['failed'], Ledger::of('all'));
        $this->assertStringContainsString(ModelNotFoundException::class, $this->lastFailure()['reason']);
    }

    public function testARefusalHasNoEffect(): void
    {
        dispatch(new UniqueStep('holder', uniqueId: 'held'))->onQueue('elsewhere');
        $refused = [
            ['goes to another driver', new Part('b', connection: 'sync')],
            ['goes to another driver', new Part('b', connection: 'redis')],
            ['must be a job with ShouldQueue', Bus::chain([new Part('b')])],
            ['has a chain', (new Part('b'))->chain([new Part('c')])],
            ['has the unique lock', new UniqueStep('b', uniqueId: 'held')],
            ['has the unique lock', new UniqueStep('twin')],
            ['key', new Workflow(key: 'parent')],
            ...(class_exists(DebounceLock::class) ? [['is debounced', new DebouncedStep('b')]] : []),
        ];

        foreach ($refused as [$why, $child]) {
            dispatch(Workflow::of([new UniqueStep('a'), $child], key: 'parent'));
            $this->workOnce();

            $this->assertStringContainsString($why, strtok($this->lastFailure()['reason'], "\n"));
            $this->assertSame([0, [], false], [Queue::size(), Ledger::of('b'), $this->isLocked()], $why);
        }
        $this->assertTrue($this->isLocked('held'));
    }

    #[TestWith(['array'])]
    #[TestWith(['collection'])]
    #[TestWith(['generator'])]
    public function testChildrenThatDispatchThemselvesAreTakenBack(string $form): void
    {
        dispatch(new Workflow(static function (Workflow $job) use ($form): void {
            $make = static fn (): array => [dispatch(new Part('a')), dispatch(new UniqueStep('b'))];
            $job->gather(match ($form) {
                'array' => $make,
                'collection' => static fn (): iterable => collect($make()),
                'generator' => static fn (): iterable => yield from $make(),
            });
        }));
        $before = ini_set('zend.exception_ignore_args', '0');
        $this->workOnce();
        ini_set('zend.exception_ignore_args', $before);
        gc_collect_cycles();

        $this->assertSame([0, false], [Queue::size(), $this->isLocked()]);
        $this->assertStringContainsString('write new Part(...)', $this->lastFailure()['reason']);
    }

    public function testAChildIsNoStandby(): void
    {
        $this->cover();
        dispatch(Workflow::of([new UniqueStep('a')]));
        DB::beginTransaction();
        dispatch(new UniqueStep('holder'));
        $this->workOnce();

        $this->assertStringContainsString('has the unique lock', $this->lastFailure()['reason']);
        DB::rollBack();
    }

    #[TestWith(['file'])]
    #[TestWith(['pogod'])]
    public function testACancelledChildLeavesNoLock(string $store): void
    {
        config(['cache.default' => $store]);
        app()->forgetInstance('cache.store');
        dispatch(Workflow::of([new UniqueStep('a', delay: 3600)], within: 0.01));
        $this->workOnce();
        $this->assertTrue($this->isLocked());
        $this->work();

        $this->assertSame([['cancelled'], false], [Ledger::of('all'), $this->isLocked()]);
    }

    public function testOpenChildrenKeepTheirLocks(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $job->all('a', []);
            throw_if(count(Ledger::of('crashed')) === 1 && Ledger::of('failed') === []);
            try {
                $job->all('b', [new UniqueStep('b', queue: 'elsewhere')]);
            } finally {
                if (Ledger::of('crashed') === []) {
                    Ledger::add('crashed', 'before the wait');
                    posix_kill(getmypid(), 9);
                }
            }
        }, tries: 2));
        $this->project->run(Workers::php() . " artisan queue:work --once --queue=$this->queue || true");
        Operator::freeJobsOfDeadWorkers(self::$home->dir);
        $this->workOnce();
        $this->assertSame([['RuntimeException'], true], [Ledger::of('failed'), $this->isLocked()]);

        Artisan::call("queue:retry --queue=$this->queue");
        $this->workOnce();
        $this->assertSame([[], true], [$this->jobs('failed', $this->queue), $this->isLocked()]);
    }

    public function testAParentThatFailsEarlyFreesTheLocksOfCancelledChildren(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            throw_unless(Journey::isFirst());
            $job->gather([new UniqueStep('a', delay: 3600)], 0.01);
        }));
        $this->work();

        $this->assertSame([['RuntimeException'], false], [Ledger::of('failed'), $this->isLocked()]);
    }

    public function testAParentLeavesTheLockOfALaterJob(): void
    {
        Repository::macro('lock', fn (mixed ...$arguments): object => $this->getStore()->lock(...$arguments));
        try {
            dispatch(Workflow::of([new UniqueStep('a')]));
            $this->workOnce();
            $this->workOnce();
            dispatch(new UniqueStep('later', queue: 'elsewhere'));
            $this->work();
        } finally {
            Repository::flushMacros();
        }

        $this->assertSame([['[null]'], true], [Ledger::of('all'), $this->isLocked()]);
    }

    public function testACrashBeforeThePushLeavesNoLock(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            if (Journey::isFirst()) {
                Event::listen(JobQueued::class, static fn (): bool => posix_kill(getmypid(), 9));
            }
            $job->gather([new UniqueStep('a')]);
        }, tries: 2));
        $this->project->run(Workers::php() . " artisan queue:work --once --queue=$this->queue || true");
        Operator::freeJobsOfDeadWorkers(self::$home->dir);
        $this->assertTrue($this->isLocked());
        $this->work();

        $this->assertSame([['[null]'], ['succeed'], false], [Ledger::of('all'), Ledger::of('a'), $this->isLocked()]);
    }

    #[TestWith([true])]
    #[TestWith([false])]
    public function testChildrenWaitForNoTransaction(bool $hasOutbox): void
    {
        dispatch(Workflow::of([new Part('a', afterCommit: true), new Part('b')]));
        if ($hasOutbox) {
            $this->cover();
        }
        DB::beginTransaction();
        $this->workOnce();
        DB::rollBack();
        $this->work();

        $this->assertSame(['["a","b"]'], Ledger::of('all'));
    }

    public function testTheChainAndTheBatchOfAParentWait(): void
    {
        $parent = Workflow::of([new Part('a')], middleware: [new WithoutOverlapping()]);
        $batch = Bus::batch([[$parent, new Part('next')]])->dispatch();
        $this->workOnce();
        $this->assertSame(2, $batch->fresh()->pendingJobs);
        $this->work();

        $this->assertSame([['a', 'all', 'next'], 0], [array_keys(Ledger::all()), $batch->fresh()->pendingJobs]);
    }

    public function testMiddlewareDoesNotDropAParentThatHasWaited(): void
    {
        $guard = (new WithoutOverlapping())->dontRelease();
        dispatch(Workflow::of([new Part('a')], middleware: [$guard], tries: 2));
        $this->workOnce();
        $this->workOnce();
        Cache::lock($guard->getLockKey(new Workflow()))->get();
        $this->workOnce();

        $this->assertCount(1, $this->jobs('delayed', $this->queue));
    }

    public function testAChildHasTheContextOfItsParent(): void
    {
        if (!class_exists(Context::class)) {
            $this->markTestSkipped('Laravel 10 has no Context.');
        }
        Context::add('tenant', 'ada');
        dispatch(Workflow::of([new Workflow(static fn (Workflow $job) => $job->result(Context::get('tenant')))]));
        $this->workOnce();
        Context::flush();
        $this->work();

        $this->assertSame(['["ada"]'], Ledger::of('all'));
    }

    public function testResultsAreDecrypted(): void
    {
        dispatch(Workflow::of([
            new SecretWorkflow(static fn (Workflow $job) => $job->result('secret')),
            new Workflow(static fn (Workflow $job) => $job->result(['pogodEncrypted' => 'of a visitor'])),
        ]));
        $this->work();

        $this->assertSame(['["secret",{"pogodEncrypted":"of a visitor"}]'], Ledger::of('all'));
    }

    #[TestWith([false, [0]])]
    #[TestWith([false, [0, 1]])]
    #[TestWith([false, [1, 0]])]
    #[TestWith([true, [0]])]
    #[TestWith([true, [0, 1]])]
    #[TestWith([true, [1, 0]])]
    public function testRetryRunsAFailedChildOnce(bool $hasTable, array $order): void
    {
        if ($hasTable) {
            $this->keepFailuresInLaravel();
        }
        dispatch(Workflow::of([new Part('a'), new Part('b', failsOnce: true)]));
        $this->work();

        $ids = app('queue.failer')->ids($this->queue);
        Artisan::call('queue:retry', ['id' => array_map(fn (int $place): string => $ids[$place], $order)]);
        $this->work();

        $this->assertSame(['completed failed', '["a","b"]'], Ledger::of('all'));
        $this->assertSame(['succeed'], Ledger::of('a'));
        $this->assertSame(['succeed', 'RuntimeException', 'succeed'], Ledger::of('b'));
        $this->assertSame([], app('queue.failer')->ids($this->queue));
    }

    #[TestWith(['all'])]
    #[TestWith(['all --from-start'])]
    public function testARowOfAChildThatItsParentHasRetriedIsDropped(string $arguments): void
    {
        $this->keepFailuresInLaravel();
        dispatch(new Part('other', failsOnce: true));
        dispatch(Workflow::of([new Part('a', failsOnce: true)]));
        $this->work();
        [$parent, $child] = app('queue.failer')->ids($this->queue);
        Artisan::call("queue:retry $parent");
        $this->workOnce();
        $this->project->await('the child is retried', fn (): array => $this->jobs('ready', $this->queue));

        Artisan::call("queue:retry $arguments");
        $this->assertStringContainsString("$child was retried already", Artisan::output());
        $this->work();

        $runs = ['succeed', 'RuntimeException', 'succeed'];
        $this->assertSame([$runs, $runs, []], [Ledger::of('a'), Ledger::of('other'), app('queue.failer')->ids()]);
    }

    public function testAChildIsNotCopiedButMayBeForgotten(): void
    {
        dispatch(Workflow::of([new Part('a', failsOnce: true)]));
        $this->work();
        [$parent, $child] = app('queue.failer')->ids($this->queue);

        Event::listen(fn (JobRetryRequested $e): string => $e->job->payload = json_encode($e->payload() + [1]));
        $refusal = $this->thrownBy(fn (): int => Artisan::call("queue:retry $child"));
        $this->assertStringContainsString('would not know a copy', $refusal->getMessage());

        Event::forget(JobRetryRequested::class);
        Artisan::call("queue:forget $child");
        Artisan::call("queue:retry $parent");
        $this->work();
        $this->assertSame(['failed', '["a"]'], Ledger::of('all'));
    }

    #[TestWith([Workflow::class])]
    #[TestWith([SecretWorkflow::class])]
    public function testAStepHasItsOwnTries(string $class): void
    {
        $job = new $class(static function (Workflow $job): void {
            Ledger::add('seen', $job->tryStep('a', static function (): string {
                dispatch(new Part('receipt'));

                return Journey::isFirst() ? throw new RuntimeException('busy') : 'paid';
            }));
            $job->tryStep('b', static fn () => throw new RuntimeException('declined'), tries: 2);
        }, tries: 5, maxExceptions: 2);
        dispatch($job->whenFailed(static fn (Journey $job) => Ledger::add('seen', json_encode($job->finishedSteps()))));
        $this->work();

        $this->assertSame(['paid', 'paid', '{"a":"paid"}'], Ledger::of('seen'));
        $this->assertSame([['StepFailed'], ['succeed']], [Ledger::of('failed'), Ledger::of('receipt')]);
        $this->assertStringContainsString('its tries: RuntimeException: declined', $this->lastFailure()['reason']);
        $this->assertSame(3, preg_match_all('/ERROR: (busy|declined)/', $this->log()));
    }

    public function testAnExceptionThatIsNotAbsorbedIsReportedOnce(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $job->tryStep('a', static fn () => throw new RuntimeException('stolen'), when: 'is_null');
        }));
        $this->work();

        $this->assertSame(['RuntimeException'], Ledger::of('failed'));
        $this->assertSame(1, substr_count($this->log(), 'ERROR: stolen'));
    }

    private function isLocked(string $id = ''): bool
    {
        $job = new UniqueStep('any', uniqueId: $id);
        $name = (fn (): string => $this->getKey($job))->call(app(UniqueLock::class));

        return !Cache::lock($name)->get(fn (): bool => true);
    }

    private function keepFailuresInLaravel(): void
    {
        $failer = new FileFailedJobProvider(storage_path('failed.json'));
        app()->instance('queue.failer', $failer);
        app()->extend('queue.failer', fn (): object => $failer);
        Queue::failing(fn (JobFailed $e) => $failer->log('pogod', $this->queue, $e->job->getRawBody(), $e->exception));
    }
}
