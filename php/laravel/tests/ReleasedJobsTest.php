<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\OutboxTestCase;

/** What the package of a release has left in a queue finishes under this one. RELEASED_PACKAGES names its checkout. */
final class ReleasedJobsTest extends OutboxTestCase
{
    protected function setUp(): void
    {
        parent::setUp();
        $release = getenv('RELEASED_PACKAGES') ?: $this->markTestSkipped('make test-packages-across runs this.');
        $this->bootCovered();

        // Only other processes load the package from there.
        $this->project->run('ln -sfn ' . escapeshellarg("$release/php/laravel") . ' vendor/pogod/laravel');
        $loaded = $this->inRelease('echo (new ReflectionClass(Pogod::class))->getFileName();');
        $this->assertStringStartsWith(realpath($release), $loaded);
    }

    public function testQueuedSleepingAndKilledJobs(): void
    {
        $this->inRelease('
            dispatch(new App\SecretJourney(static function ($job) {
                $job->note("before");
                $result = $job->step("result", fn () => "kept");
                $job->sleep("rest", 1);
                App\Ledger::add("woken", $result);
            }));
            dispatch(new App\Journey(static function ($job) {
                $job->step("spawn", function () {
                    dispatch(new App\UniqueStep("child"));
                    App\Journey::isFirst() && posix_kill(getmypid(), 9);
                });
            }));
            dispatch(new Step("queued"))->chain([new Step("chained")]);
            Queue::pop()->fire();
            Queue::pop()->fire();');

        $this->drain();

        $ran = array_fill_keys(['child', 'queued', 'chained'], ['succeed']);
        $resumed = ['steps' => ['before'], 'woken' => ['kept'], 'first' => ['called', 'called']];
        $this->assertEquals($ran + $resumed, Ledger::all());
    }

    public function testStandbys(): void
    {
        getenv('RELEASED_NODE') === '0.4' && $this->markTestSkipped('That release has no standbys.');
        $this->inRelease('
            foreach (["commit", "rollBack", "kill"] as $end) {
                DB::beginTransaction();
                dispatch(new App\KeyedStep($end));
                dispatch(new App\KeyedStep($end))->beforeCommit();
                dispatch(new App\KeyedStep($end))->beforeCommit();
                $end === "kill" ? posix_kill(getmypid(), 9) : DB::$end();
            }');
        $standbysOfALock = getenv('RELEASED_NODE') === '0.5' ? 2 : 1; // later releases give them a unique key
        $this->assertSame(1 + 3 * $standbysOfALock, Queue::size());

        Carbon::withTestNow(now()->addMinute(), $this->drain(...));

        $this->assertEquals(array_fill_keys(['commit', 'rollBack', 'kill'], ['succeed']), Ledger::all());
    }

    private function inRelease(string $code): string
    {
        return $this->project->run($this->script('pogod php', $code) . ' || true');
    }

    private function drain(): void
    {
        $this->project->await('all jobs have ended', function (): bool {
            $this->work();

            return Queue::size() === 0;
        });
    }
}
