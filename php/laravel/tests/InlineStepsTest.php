<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Workflow;
use Illuminate\Support\Facades\Event;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;
use Pogod\Steps\StepException;

/** Steps that nothing keeps: those of a service, an action, a listener, a command or a synchronous job. */
final class InlineStepsTest extends WorkflowTestCase
{
    #[TestWith(['production', false, false])]
    #[TestWith(['local', true, false])]
    #[TestWith(['testing', true, true])]
    public function testOnlyTestsAndLocalWorkSkipAWait(string $environment, bool $onSync, bool $inService): void
    {
        $sleep = new Workflow(static fn (Workflow $job) => $job->sleep('grace', 60));
        $wait = new Workflow(static fn (Workflow $job) => $job->waitFor('paid', 60));
        $passes = function (callable $run): bool {
            try {
                $run();
            } catch (StepException $e) {
                $this->assertMatchesRegularExpression('/cannot be kept: App.Workflow .* pogod/', $e->getMessage());
            }

            return !isset($e);
        };

        $before = app('env');
        app()->instance('env', $environment);
        try {
            foreach ([$sleep, $wait] as $job) {
                $this->assertSame($onSync, $passes(fn () => dispatch_sync(clone $job)));
                $this->assertSame($inService, $passes($job->handle(...)));
            }

            $service = new Workflow();
            $service->sleep('none', 0);
            $this->assertNull($service->waitFor('none', 0));
            $this->assertFalse($service->tryStep('flaky', fn () => throw_if(Workflow::isFirst()), backoff: 60));
        } finally {
            app()->instance('env', $before);
        }
    }

    #[TestWith(['step'])]
    #[TestWith(['tryStep'])]
    #[TestWith(['all'])]
    #[TestWith(['sync'])]
    #[TestWith(['listener'])]
    public function testAStepThatARetryWouldRepeatThrowsBeforeItsWork(string $kind): void
    {
        Event::listen('paid', [new Workflow(), 'note']);
        dispatch(new Journey(static fn () => match ($kind) {
            'step' => (new Workflow())->note('charge'),
            'tryStep' => (new Workflow())->tryStep('charge', fn () => Ledger::add('steps', 'charge')),
            'all' => (new Workflow())->all('charge', [new Workflow(static fn (Workflow $job) => $job->note('charge'))]),
            'sync' => dispatch_sync(new Workflow(static fn (Workflow $job) => $job->note('charge'))),
            'listener' => event('paid', ['charge']),
        }));
        $this->work();

        $this->assertSame([], Ledger::of('steps'));
        $this->assertStringContainsString('"charge" cannot be kept: App\Workflow', $this->lastFailure()['reason']);
    }

    public function testAServiceRunsWithinAStepAndInFailed(): void
    {
        $job = new Journey(static function (Journey $job): void {
            $job->step('checkout', fn () => (new Workflow())->note('charge'));
            throw_if(true);
        }, tries: 2);
        dispatch($job->whenFailed(static fn () => (new Workflow())->note('refund')));
        $this->work();

        $this->assertSame(['charge', 'refund'], Ledger::of('steps'));
    }

    public function testASleepWithinAStepFailsTheJobAtOnce(): void
    {
        dispatch(new Workflow(static fn (Workflow $job) => $job->tryStep('close', static fn () => dispatch_sync(
            new Workflow(static fn (Workflow $it) => [$it->note('warn'), $it->sleep('grace', 60), $it->note('delete')]),
        )), tries: 3));
        $this->work();

        $this->assertSame(['warn'], Ledger::of('steps'));
        $this->assertStringContainsString('sleep "grace" cannot be kept', $this->lastFailure()['reason']);
    }
}
