<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Workflow;
use DomainException;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Facades\Artisan;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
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
}
