<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use PDO;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;

#[Group(Workers::ANY)]
final class SqliteTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::installed()->onlyForJobs();

        // Nothing of the application's own is to take the lock.
        $this->project->replace('config/app.php', 'App\Provider::class', '');
    }

    public function testFourWorkersFinishABatch(): void
    {
        $this->server = Workers::serve($this->project);
        $this->project->boot();

        $batch = Bus::batch(array_map(fn () => new Step("step"), range(1, 60)))->dispatch();
        $this->awaitEmptyQueues();

        $this->assertStringNotContainsString('database is locked', $this->project->run('cat storage/logs/*'));
        $this->assertSame([0, 0], [$batch->fresh()->pendingJobs, $batch->fresh()->failedJobs]);
    }

    public function testTransactionHasTheLockFromItsBeginning(): void
    {
        $this->project->run(Workers::php() . ' artisan config:cache && rm .env');
        $this->project->boot();

        DB::beginTransaction();
        $this->assertStringContainsString('locked', $this->thrownBy($this->lock(...))->getMessage());

        DB::transaction(fn () => DB::table('job_batches')->insert(['id' => 'undone']));
        DB::rollBack();
        DB::transaction(fn () => DB::table('job_batches')->insert(['id' => 'kept']));

        $this->assertSame(['kept'], $this->lock()->query('select id from job_batches')->fetchAll(PDO::FETCH_COLUMN));
    }

    public function testTransactionThatGetsNoLockHasNotBegun(): void
    {
        $this->project->boot();
        DB::statement('pragma busy_timeout = 1');
        $other = $this->lock();

        $this->assertStringContainsString('locked', $this->thrownBy(fn () => DB::beginTransaction())->getMessage());
        $this->assertSame(0, DB::transactionLevel());

        $other->exec('ROLLBACK');
        $this->assertTrue(DB::transaction(fn () => DB::table('job_batches')->insert(['id' => 'kept'])));
    }

    public function testNothingChangesWithoutTheVariable(): void
    {
        $this->project->replace('.env', 'DB_TRANSACTION_MODE=IMMEDIATE', '');
        $this->project->boot();

        DB::beginTransaction();
        $this->lock()->exec('ROLLBACK');

        $this->assertSame(1, DB::transactionLevel());
        $this->assertStringContainsString('database is locked', $this->project->run(
            Workers::php() . ' artisan pogod:install --force',
        ));
    }

    /** Takes the lock with another connection, or throws at once. */
    private function lock(): PDO
    {
        $other = new PDO("sqlite:{$this->project->dir}/storage/database.sqlite", options: [PDO::ATTR_TIMEOUT => 0]);
        $other->exec('BEGIN IMMEDIATE');

        return $other;
    }
}
