<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Workflow;
use DomainException;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\StepsTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

/** A job that has caught a step's exception takes one way only. */
#[Group(Workers::ANY)]
final class CaughtFailuresTest extends StepsTestCase
{
    public function testTheStepRunsNeitherAfterASleepNorAfterARetry(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->step('card', static fn () => throw_if($job::isFirst('card'), new DomainException('no', 402)));
            } catch (DomainException $e) {
                Ledger::add('caught', "{$e->getCode()} {$e->getMessage()}");
                $job->note('invoice');
            }
            $job->sleep('rest', 0.01);
            throw_if($job::isFirst('van'), RuntimeException::class);
            Ledger::add('finished', implode(array_keys($job->finishedSteps())));
        }, tries: 1));
        $this->work(2);
        Artisan::call('queue:retry all');
        $this->work();

        $this->assertSame(
            [['called'], ['invoice'], ['402 no', '402 no', '402 no'], ['invoice']],
            array_map(Ledger::of(...), ['card', 'steps', 'caught', 'finished']),
        );
    }

    #[TestWith(['attempt'])]
    #[TestWith(['middleware'])]
    #[TestWith(['retry'])]
    public function testAnExceptionThatLeavesTheHandlerIsTriedAgain(string $by): void
    {
        $this->serve(workers: 0);
        $job = new Workflow(static function (Workflow $job): void {
            try {
                $job->step('ship', static fn () => throw_if($job::isFirst('ship'), RuntimeException::class));
            } finally {
                $job->note('tidy');
            }
            $job->note('done');
        }, tries: $by === 'retry' ? 1 : 2);
        dispatch($job->through($by === 'middleware' ? [new ThrottlesExceptions()] : []));
        $this->work();
        if ($by === 'retry') {
            Artisan::call('queue:retry all');
        }
        $this->work();

        $this->assertSame([['called', 'called'], ['tidy', 'done']], [Ledger::of('ship'), Ledger::of('steps')]);
    }

    public function testACleanUpThatThrowsPastAStepFailedGetsAnotherAttempt(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->tryStep('ship', static fn () => throw new RuntimeException('no van'), tries: 1);
            } finally {
                $job->step('tidy', static fn () => throw_if($job::isFirst('tidy'), RuntimeException::class));
            }
        }, tries: 3));
        $this->work(2);

        $this->assertSame([['called', 'called'], ['StepFailed']], [Ledger::of('tidy'), Ledger::of('failed')]);
    }

    public function testAFallbackThatFinishesTheSameStepGoesOnAfterItsSleep(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->step('pay', static fn () => throw new DomainException('declined'));
                $job->note('thank');
            } catch (DomainException) {
                $job->note('warn');
                $job->note('pay');
                $job->sleep('rest', 0.01);
                $job->note('remind');
            }
        }));
        $this->work(2);

        $this->assertSame(['warn', 'pay', 'remind'], Ledger::of('steps'));
    }

    public function testAnExceptionThatIsRethrownAfterAReleaseIsTriedAgain(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->step('poll', static fn () => throw_if($job::isFirst('poll'), RuntimeException::class));
            } catch (RuntimeException $e) {
                $job->note('alert');
                $job->release();

                throw $e;
            }
            $job->note('done');
        }, tries: 2));
        $this->work(2);

        $this->assertSame(['alert', 'done'], Ledger::of('steps'));
    }

    public function testALoopThatPollsTriesTheStepOnceInEachRound(): void
    {
        $this->serve(workers: 0);
        dispatch(new Workflow(static function (Workflow $job): void {
            for ($round = 1; true; $round++) {
                try {
                    $job->step('poll', static fn () => $job::isFirst('poll') || count(Ledger::of('poll')) < 3
                        ? throw new RuntimeException('not yet')
                        : true);
                    break;
                } catch (RuntimeException) {
                    $job->note("alert $round");
                    $job->sleep("pause $round", 0.01);
                }
            }
            $job->sleep('rest', 0.01);
            $job->note("done in $round");
        }));
        $this->work(4);

        $this->assertCount(3, Ledger::of('poll'));
        $this->assertSame(['alert 1', 'alert 2', 'done in 3'], Ledger::of('steps'));
    }

    public function testACleanUpThatIsRefusedPastAStepFailedGetsAnotherAttempt(): void
    {
        $project = Project::installed()->onlyForJobs();
        $project->write('pogod.toml', $project->read('pogod.toml') . "\n[queue.small]\nmax_messages = 1\n");
        $this->serve(0, [], $project);
        dispatch(new Workflow())->onQueue('small');
        dispatch(new Workflow(static function (Workflow $job): void {
            try {
                $job->tryStep('ship', static fn () => throw new RuntimeException('no van'), tries: 1);
            } finally {
                $job->step('refund', static fn () => dispatch(new Workflow())->onQueue('small'));
            }
        }, tries: 3));
        $this->work();
        $this->assertSame([], Ledger::of('failed'));

        Queue::clear('small');
        $this->work();
        $this->assertSame([['StepFailed'], 1], [Ledger::of('failed'), Queue::size('small')]);
    }
}
