<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Refusal;
use App\Step;
use App\Workflow;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Queue;
use PDOException;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Steps;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;
use Pogod\Steps\FailedTry;
use Pogod\Steps\StepFailed;
use RuntimeException;
use Symfony\Component\HttpKernel\Exception\HttpException;
use Throwable;

/** What a job keeps of the failed tries of a step. */
final class StepFailureTest extends WorkflowTestCase
{
    public function testOtherTriesDoNotReviveAStepThatHasFailed(): void
    {
        dispatch(new Workflow(static function (Workflow $job): void {
            $charge = static fn () => Ledger::add('card', 'tried') ?? throw new HttpException(402, 'no', null, [], 7);
            $tries = Ledger::of('failure') ? 3 : 2;
            try {
                $job->tryStep('card', $charge, $tries);
            } catch (StepFailed $e) {
                $was = $e->getPrevious();
                Ledger::add('failure', json_encode([$e->error, $was::class, $was->getMessage(), $was->getCode()]));
            }
            $job->sleep('grace', 0);
        }));
        $this->work();

        $seen = json_encode([HttpException::class . ': no', HttpException::class, 'no', 7]);
        $this->assertSame(['card' => ['tried', 'tried'], 'failure' => [$seen, $seen]], Ledger::all());
    }

    public function testAHandlerMayReportTheFailureInEachAttempt(): void
    {
        if (!method_exists(app(ExceptionHandler::class), 'dontReportWhen')) {
            $this->markTestSkipped('This Laravel cannot be told.');
        }
        dispatch(new Workflow(static function (Workflow $job): void {
            $call = static fn () => throw new Refusal(new \ArrayObject());
            try {
                $job->tryStep('card', $call, 1);
            } catch (StepFailed $e) {
                report($e->getPrevious());
            }
            $job->sleep('grace', 0);
            $job->note('invoice');
        }));
        $this->work();

        $this->assertSame([['invoice'], []], [Ledger::of('steps'), Ledger::of('failed')]);
    }

    /** The record is that of an attempt which has ended just after it. */
    #[TestWith(['tried again after RuntimeException: busy', ['tried']])]
    #[TestWith(['RuntimeException: busy', []])]
    public function testARecordSaysWhetherATryFollows(string $record, array $tries): void
    {
        dispatch(new Workflow(static function (Workflow $job) use ($record): void {
            if (Workflow::isFirst()) {
                $job->step("card: try 1 of job {$job->job->getJobId()} failed", fn (): string => $record);
                $job->job->postpone();

                return;
            }
            $job->tryStep('card', static fn () => Ledger::add('card', 'tried'));
        }));
        $this->work();

        $this->assertSame([$tries, $tries ? [] : ['StepFailed']], [Ledger::of('card'), Ledger::of('failed')]);
    }

    public static function exceptions(): iterable
    {
        yield [new PDOException("caf\xE9: a\nb #1"), PDOException::class, "caf\u{FFFD}: a\nb #1", 0];
        yield [new \ValueError('', -3), \ValueError::class, '', -3];
        yield [new HttpException(503, ' #5: x'), HttpException::class, ' #5: x', 0];
        yield [new \Exception(str_repeat('x', 600)), \Exception::class, str_repeat('x', 501), 0];
        yield [new class ('odd') extends PDOException {
            protected $code = 'HY000';
        }, PDOException::class, 'odd', 'HY000'];
    }

    #[DataProvider('exceptions')]
    public function testALaterAttemptGetsALikeException(Throwable $e, string $class, string $message, mixed $code): void
    {
        $later = FailedTry::decode(FailedTry::encode($e, isTriedAgain: false))->exception();

        $this->assertSame([$class, $message, $code], [$later::class, $later->getMessage(), $later->getCode()]);
        $this->assertSame(0, $later instanceof HttpException ? $later->getStatusCode() : 0);
    }

    public function testAnExceptionWhoseClassIsGone(): void
    {
        $later = FailedTry::decode('"App\\\\Gone: no funds"');

        $this->assertSame('App\Gone: no funds', $later->error());
        $this->assertSame(RuntimeException::class, $later->exception()::class);
    }

    public function testRetriesByHandLeaveRoomForSteps(): void
    {
        dispatch(new Workflow(static fn (Workflow $job) => $job->tryStep('a', fn () => throw new RuntimeException())));
        $this->work();
        $before = $this->lastFailure()['step_count'];
        Artisan::call("queue:retry --queue=$this->queue");
        $this->work();

        $this->assertSame([5, 5], [$before, $this->lastFailure()['step_count']]);
    }

    public function testABackOffKeepsTheCountOfThrottledExceptions(): void
    {
        $throttled = [(new ThrottlesExceptions(2, 600))->by('api')->backoff(10)];
        foreach (range(1, 4) as $_) {
            dispatch(new Step('plain', 'throw', middleware: $throttled, tries: 5));
            dispatch(new Workflow(static function (Workflow $job): void {
                $job->tryStep('call', fn () => throw new RuntimeException('down'), backoff: 600);
            }, middleware: $throttled, tries: 5));
        }
        while (Queue::pendingSize() > 0) {
            $this->workOnce();
        }

        $this->assertSame(['throw', 'throw'], Ledger::of('plain'));
    }

    public function testAFailedTryDefersOnlyWhatRunsAlways(): void
    {
        if (!function_exists('Illuminate\Support\defer')) {
            $this->markTestSkipped('Laravel 10 has no defer().');
        }
        dispatch(new Workflow(static function (Workflow $job): void {
            \Illuminate\Support\defer(fn () => Ledger::add('deferred', 'outside'), 'same');
            $job->tryStep('a', static function (): void {
                $isFirst = Workflow::isFirst();
                \Illuminate\Support\defer(fn () => Ledger::add('deferred', $isFirst ? 'failed' : 'done'));
                if ($isFirst) {
                    \Illuminate\Support\defer(fn () => Ledger::add('deferred', 'in its place'), 'same');
                    \Illuminate\Support\defer(fn () => Ledger::add('deferred', 'always'))->always();
                }
                throw_if($isFirst);
            });
        }));
        $this->work();

        $this->assertSame(['outside', 'always', 'outside', 'done'], Ledger::of('deferred'));
    }

    public function testTheFakeCallsFailedAfterABackOff(): void
    {
        config(['queue.default' => 'sync']);
        $steps = Steps::fake();
        $job = new Workflow(static function (Workflow $job): void {
            $job->step('charge', fn (): string => 'ch_1');
            $job->tryStep('ship', fn () => throw new RuntimeException('down'), tries: 2, backoff: 60);
        });
        dispatch($job->whenFailed(static fn (Workflow $job) => Ledger::add('refund', $job->finishedSteps()['charge'])));

        $this->assertInstanceOf(StepFailed::class, $this->thrownBy($steps->of($job)->skip(...)));
        $this->assertSame([['StepFailed'], ['ch_1']], [Ledger::of('failed'), Ledger::of('refund')]);
    }
}
