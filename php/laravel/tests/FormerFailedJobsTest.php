<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Database\Schema\Blueprint;
use Illuminate\Queue\Failed\FailedJobProviderInterface;
use Illuminate\Queue\Failed\NullFailedJobProvider;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Schema;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\MoveTestCase;

/** The move and the check name the failed jobs of the former queue, and each test follows their advice. */
final class FormerFailedJobsTest extends MoveTestCase
{
    private const CHECK = 'pogod:check --skip=connections,transactions,probe,scheduler';
    private const NAMED = "%Anote  backlog%wFailed jobs of \"old\" stay in Laravel's own list: 1.%A";

    #[TestWith(['file'])]
    #[TestWith(['database'])]
    #[TestWith(['database-uuids'])]
    public function testARetryOfAReplacedConnectionReachesPogod(string $driver): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $this->keepFailedJobsIn($driver);
        $id = $this->failInOld();
        $env = ['POGOD_REPLACES' => 'old'];

        $advice = self::NAMED . "queue:retry ID` sends one to pogod.\n%A";
        $this->assertStringMatchesFormat("%Aold has no jobs.$advice", $this->said('pogod:move old pogod', $env));
        $this->assertStringMatchesFormat($advice, $this->said(self::CHECK, $env));

        $this->said("queue:retry $id", $env);
        $this->awaitSecondRun();
        $this->assertStringNotContainsString('Failed jobs', $this->said(self::CHECK, $env));
    }

    public function testARetryOfAnotherConnectionNeedsAMove(): void
    {
        $this->serveBeside('redis', workers: 1);
        $id = $this->failInOld();

        $advice = self::NAMED . 'to the former queue. Then run `php artisan pogod:move old pogod`.%A';
        $this->assertStringMatchesFormat($advice, $this->said('pogod:move old pogod --dry-run'));
        $this->assertStringMatchesFormat($advice, $this->said(self::CHECK));

        $this->said("queue:retry $id");
        $this->assertStringNotContainsString('Failed jobs', $this->said('pogod:move old pogod'));
        $this->awaitSecondRun();
    }

    public function testARemovedConnectionNeedsItsNameAgain(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $id = $this->failInOld();
        $this->configure('queue', 'connections', ['sync' => ['driver' => 'sync']]);

        $advice = "%Aconfig/queue.php lacks stay in Laravel's own list: 1.%A['driver' => 'pogod']%A";
        $this->assertStringMatchesFormat($advice, $this->said(self::CHECK));

        $this->configure('queue', 'connections.old', ['driver' => 'pogod']);
        $this->said("queue:retry $id");
        $this->awaitSecondRun();
    }

    public function testAListThatCannotBeReadFailsNeitherCommand(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $this->configure('queue', 'failed', ['driver' => 'database', 'database' => 'old', 'table' => 'missing']);

        $this->assertStringNotContainsString('failed jobs', $this->said(self::CHECK));
        $this->assertStringContainsString('jobs cannot be read', $this->said(self::CHECK . ' --from=old'));
        $this->assertStringContainsString('jobs cannot be read', $this->said('pogod:move old pogod'));
    }

    /** DynamoDB's provider is such a one. */
    public function testAProviderThatCannotCountIsListed(): void
    {
        $this->serveBeside('sqlite', workers: 1);
        $list = $this->createStub(FailedJobProviderInterface::class);
        $list->method('all')->willReturn([(object) ['connection' => 'old'], (object) ['connection' => 'redis']]);

        app()->instance('queue.failer', $list);
        Artisan::call(self::CHECK . ' --from=old');
        $said = Artisan::output();
        $this->assertStringMatchesFormat(self::NAMED, $said);
        $this->assertSame(1, substr_count($said, 'Failed jobs'));

        app()->instance('queue.failer', new NullFailedJobProvider());
        Artisan::call(self::CHECK . ' --from=old');
        $this->assertStringNotContainsString('Failed jobs', Artisan::output());
    }

    private function keepFailedJobsIn(string $driver): void
    {
        if ($driver === 'file') {
            return;
        }

        $this->configure('queue', 'failed', ['driver' => $driver, 'database' => 'old', 'table' => 'failed_jobs']);
        Schema::connection('old')->create('failed_jobs', static function (Blueprint $table) use ($driver): void {
            $table->id();
            if ($driver === 'database-uuids') {
                $table->string('uuid');
            }
            array_map($table->text(...), ['connection', 'queue', 'payload', 'exception', 'failed_at']);
        });
    }

    /** @return string the id that queue:failed shows */
    private function failInOld(): string
    {
        Queue::connection('old')->push(new Step('early', 'throw'));
        $this->said('queue:work old --once');
        $this->assertSame(1, preg_match('/:\d\d +(\S+) /', $this->said('queue:failed'), $found));

        return $found[1];
    }

    /** The job throws again, and this time pogod keeps it. */
    private function awaitSecondRun(): void
    {
        $this->project->await('pogod has run it', fn (): bool => count($this->jobs('failed')) === 1);
        $this->assertCount(2, array_keys(Ledger::of('early'), 'throw', true));
    }

    /**
     * It throws unless the exit code is 0.
     *
     * @param array<string, string> $env
     */
    private function said(string $command, array $env = []): string
    {
        return $this->project->run("pogod php artisan $command 2>&1", $env + $this->server->env);
    }
}
