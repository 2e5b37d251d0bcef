<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Workflow;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Steps\Handler;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;

/** Steps of something else than the queued job, within that job. */
final class InlineStepsTest extends WorkflowTestCase
{
    #[TestWith([false, ['warn', 'close'], []])]
    #[TestWith([true, ['warn'], ['StepException']])]
    public function testAnActionWarnsOnce(bool $isStrict, array $steps, array $failures): void
    {
        config([Handler::STRICT_SETTING => $isStrict]);
        dispatch(new Journey(static function (): void {
            $action = new Workflow();
            $action->tryStep('flaky', fn () => throw_if(Workflow::isFirst()), backoff: 60);
            $action->note('warn');
            $action->sleep('grace', 3 * 86400);
            $action->note('close');
        }));
        $this->work();

        $this->assertSame([$steps, $failures], [Ledger::of('steps'), Ledger::of('failed')]);
        $this->assertSame(1, substr_count($this->log(), 'WARNING: App\Workflow has steps, which only the queued job'));
    }

    public function testASynchronousJobWarnsOnlyOfItsSleeps(): void
    {
        $sync = static function (): void {
            dispatch_sync(new Workflow(static function (Workflow $job): void {
                $job->note('before');
                $job->sleep('grace', 60);
            }));
        };
        $sync();
        $this->assertSame('', $this->log());

        dispatch(new Journey($sync));
        $this->work();
        $this->assertMatchesRegularExpression('/^[^\n]*WARNING: sleep "grace" passes at once[^\n]*\n$/D', $this->log());
    }
}
