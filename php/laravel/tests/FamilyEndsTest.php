<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Export;
use App\Ledger;
use App\Part;
use App\Step;
use App\UniqueJourney;
use App\UniqueStep;
use App\Workflow;
use Closure;
use DomainException;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Context;
use Illuminate\Support\Facades\Queue;
use LogicException;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;
use Pogod\Progress;
use Pogod\Steps\ChildrenFailed;
use Symfony\Component\Console\Output\BufferedOutput;

/** What parents, pages and operators learn of children. */
final class FamilyEndsTest extends WorkflowTestCase
{
    public function testAChildHasTheSameErrorWithAndWithoutANode(): void
    {
        $parent = new Workflow(static function (Workflow $job): void {
            try {
                $job->all('a', [
                    new Export(static fn () => throw new DomainException('no paper', 0, new LogicException('db'))),
                    new Export(static fn () => throw new DomainException("none in stock in b.php:1 today\nat all")),
                    new Export(static fn () => throw new DomainException()),
                    Workflow::of(['inner' => new Step('inner', 'fail')]),
                ]);
            } catch (ChildrenFailed $e) {
                Ledger::add('errors', json_encode(array_column($e->outcomes, 'error')));
            }
        });
        dispatch_sync(clone $parent);
        dispatch($parent);
        $this->work();

        [$inline, $onNode] = Ledger::of('errors');
        $this->assertStringStartsWith('["DomainException: no paper",', $inline);
        $this->assertSame($inline, $onNode);
        $exceptions = array_column(app('queue.failer')->all(), 'exception');
        $this->assertCount(1, preg_grep('/^LogicException: db in .*Next DomainException: no paper/s', $exceptions));
    }

    public function testAChildThatIsGoneAndNoLongerListedFailsNoRetry(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $job->note('charge');
            $all = [11 => new Part('kept'), 12 => new Part('damaged', 'throw'), 13 => new Part('c', failsOnce: true)];
            $job->gather(Ledger::of('failed') ? [11 => $all[11], 13 => $all[13], 14 => new Part('new')] : $all);
            Ledger::add('finished', json_encode($job->finishedSteps()));
        }));
        $this->work();
        [$parent, , $damaged] = app('queue.failer')->ids($this->queue);
        Artisan::call("queue:forget $damaged");
        Artisan::call("queue:retry $parent");
        $this->work();

        $this->assertSame(['completed failed failed', '{"11":"kept","13":"c"}'], Ledger::of('all'));
        $this->assertSame([['charge'], ['succeed'], []], array_map(Ledger::of(...), ['steps', 'kept', 'new']));
        $this->assertSame(['{"charge":null}'], Ledger::of('finished'));
    }

    public function testARestartOfAllRunsEachChildOnceAndReportsNoError(): void
    {
        dispatch(Workflow::of([new Part('a', failsOnce: true)]));
        $this->work();
        [$parent, $child] = app('queue.failer')->ids($this->queue);

        // The command's output lets the test hold it up between the two.
        $isDropped = fn (): bool => $this->jobs('failed', $this->queue) === [];
        $await = fn () => $this->project->await('the child is dropped', $isDropped);
        $output = new class ($await) extends BufferedOutput {
            public function __construct(private readonly Closure $await)
            {
                parent::__construct();
            }

            protected function doWrite(string $message, bool $newline): void
            {
                parent::doWrite($message, $newline);
                if (str_contains($message, 'DONE')) {
                    ($this->await)();
                }
            }
        };
        Artisan::call("queue:retry $parent $child 1-2 --from-start", outputBuffer: $output);
        $this->work();

        [$ofFamily, $ofMistyped] = explode('ERROR', $output->fetch());
        $this->assertMatchesRegularExpression("/WARN .*$child.*has taken it along/s", $ofFamily);
        $this->assertStringContainsString('Unable to find failed job with ID [1-2]', $ofMistyped);
        $this->assertSame(['succeed', 'RuntimeException', 'succeed'], Ledger::of('a'));
    }

    public function testAChildThatTimesOutGetsItsFailed(): void
    {
        $child = new Export(static function (Export $job): void {
            $job->note('charge');
            $job->waitFor('confirmed');
        });
        $this->timeOut($child, failedJobs: 2);

        $this->assertSame(['TimeoutExceededException', 'ChildrenFailed'], array_slice(Ledger::of('failed'), -2));
    }

    public function testTheFailedOfAChildThatHasTimedOutFreesNoLaterLock(): void
    {
        $this->holdNoticesBack();
        $child = new UniqueJourney(static function (UniqueJourney $job): void {
            $job->note('charge');
            $job->waitFor('confirmed');
        });
        $this->timeOut($child, failedJobs: 2);

        dispatch(new UniqueJourney());
        $this->workOffNotices();
        dispatch(new UniqueJourney());

        $this->assertContains('TimeoutExceededException', Ledger::of('failed'));
        $this->assertSame(1, Queue::size());
    }

    public function testATimeOutFreesTheLocksOfGrandchildren(): void
    {
        $book = new UniqueJourney(static function (UniqueJourney $job): void {
            $job->note('charge');
            $job->waitFor('confirmed');
        });
        $this->timeOut(Workflow::of([$book, (new UniqueStep('plain'))->delay(600)]), failedJobs: 3);

        dispatch(new UniqueJourney());
        dispatch(new UniqueStep('plain'));
        $this->assertSame(2, Queue::size());
    }

    public function testAGrandchildThatTimesOutGetsItsFailed(): void
    {
        $this->timeOut(Workflow::of([new UniqueJourney(static function (UniqueJourney $job): void {
            $job->note('charge');
            $job->waitFor('confirmed');
        })]), failedJobs: 3);

        dispatch(new UniqueJourney());
        $this->assertContains('TimeoutExceededException', Ledger::of('failed'));
        $this->assertSame(1, Queue::size());
    }

    public function testALateNoticeFreesNoLockOfARetriedFamily(): void
    {
        $this->holdNoticesBack();
        $this->timeOut(Workflow::of([(new UniqueStep('plain'))->delay(600)]), failedJobs: 2);
        [, $middle] = app('queue.failer')->ids($this->queue);
        Artisan::call("queue:retry $middle");
        $this->workOnce();
        $this->workOffNotices();

        dispatch(new UniqueStep('plain'));
        $this->assertSame([], $this->jobs('ready', $this->queue));
    }

    #[TestWith(['queue:flush'])]
    #[TestWith(['queue:retry TOP --from-start'])]
    public function testANoticeFreesTheLocksOfAFamilyThatIsGone(string $command): void
    {
        $this->holdNoticesBack();
        $this->timeOut(Workflow::of([(new UniqueStep('plain'))->delay(600)]), failedJobs: 2);
        [$top] = app('queue.failer')->ids($this->queue);
        Artisan::call(str_replace('TOP', $top, $command));
        $this->project->await('the child is gone', fn (): bool => $this->jobs('failed', $this->queue) === []);
        $this->workOffNotices();

        $before = Queue::size();
        dispatch(new UniqueStep('plain'));
        $this->assertSame($before + 1, Queue::size());
    }

    public function testPruningTakesNoChildBeforeItsParent(): void
    {
        $failer = app('queue.failer');
        dispatch(Workflow::of([Workflow::of([new Part('damaged', 'throw')])]));
        while ($failer->count(queue: $this->queue) < 2) {
            $this->workOnce();
        }
        $failer->prune(now()->addMinute());
        $this->assertSame(2, $failer->count(queue: $this->queue), 'the top job waits');

        $this->work();
        $ends = array_column($this->jobs('failed', $this->queue), 'ended_at');
        $failer->prune(max(array_map(Carbon::parse(...), $ends)));
        $this->assertSame(3, $failer->count(queue: $this->queue), 'the top job is not that old');

        $failer->prune(now()->addMinute());
        $this->assertSame(0, $failer->count(queue: $this->queue));
    }

    public function testAPageSeesHowFarTheChildrenAre(): void
    {
        $handle = Pogod::dispatch(new Workflow(static function (Workflow $job): void {
            $job->progress(1, 5, 'Splitting');
            $job->gather([new Part('a'), new Part('b')]);
        }));
        $this->assertArrayNotHasKey('children', Pogod::job($handle)->jsonSerialize());

        foreach ([0, 1, 2, 2] as $completed) {
            $this->workOnce();
            $status = Pogod::job($handle);
            $this->assertEquals(new Progress($completed, 2), $status->children);
            $this->assertEquals(new Progress(1, 5, 'Splitting'), $status->progress);
        }
        $this->assertSame(100, json_decode(json_encode($status))->children->percent);
    }

    #[TestWith(['middleware'])]
    #[TestWith(['listener'])]
    #[TestWith(['exception'])]
    public function testASkippedJobReadsStoppedAndHasCompletedForItsParent(string $by): void
    {
        $child = new Part('a', 'throw', middleware: [$by === 'middleware' ? 'skip' : 'swallow']);
        app()->instance('skip', new class () {
            public function handle(): void
            {
            }
        });
        app()->instance('swallow', new class () {
            public function handle(object $job, Closure $next): void
            {
                rescue(fn () => $next($job), report: false);
            }
        });
        $handle = Pogod::track($child);
        dispatch(Workflow::of([$child]));
        $this->workOnce();
        Queue::before(fn (object $event) => $by === 'listener' && Workflow::isFirst() ? $event->job->delete() : null);
        $this->work();

        $this->assertSame(['stopped', null], [Pogod::job($handle)->state, Pogod::job($handle)->result]);
        $this->assertSame(['[null]'], Ledger::of('all'));
    }

    public function testAChildInheritsNoLockOfItsParent(): void
    {
        if (!class_exists(Context::class)) {
            $this->markTestSkipped('Laravel 10 has no Context.');
        }
        dispatch(new Workflow(static function (Workflow $job): void {
            Context::addHidden(['laravel_unique_job_key' => 'parent', 'laravel_unique_job_cache_store' => 'file']);
            Context::addHidden('a', 1);
            $job->gather([new Part('plain'), new UniqueStep('unique')]);
        }));
        $this->workOnce();

        $hiddenOf = fn (array $job): array => json_decode($job['payload'], true)['illuminate:log:context']['hidden'];
        [$plain, $unique] = array_map($hiddenOf, $this->jobs('ready', $this->queue));
        $this->assertSame(['a'], array_keys($plain));
        $this->assertStringContainsString('UniqueStep', $unique['laravel_unique_job_key']);
    }

    /** Lets the child's parent time out. On a busy machine, that may come before the child's step, and is repeated. */
    private function timeOut(object $child, int $failedJobs): void
    {
        for ($seconds = 0.5; app('queue.failer')->count(queue: $this->queue) < $failedJobs; $seconds *= 2) {
            $this->workOffNotices();
            Artisan::call('queue:flush');
            dispatch(Workflow::of([$child], within: $seconds));
            $this->work();
        }
    }

    /** With failed_to, notices wait in a queue that work() does not take from. */
    private function holdNoticesBack(): void
    {
        config(['queue.connections.pogod.queue' => $this->queue = 'reported']);
        Queue::clear();
        Artisan::call('queue:flush');
    }

    private function workOffNotices(): void
    {
        while (Queue::size('failures') > 0) {
            $this->workOnce('failures');
        }
    }
}
