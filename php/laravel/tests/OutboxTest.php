<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Support\Facades\DB;
use PHPUnit\Framework\Attributes\DataProviderExternal;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Tests\DatabaseServer;
use RuntimeException;

final class OutboxTest extends OutboxTestCase
{
    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testJobExistsExactlyWhenItsTransactionHasCommitted(string $kind): void
    {
        $this->cover($kind);

        DB::transaction(function (): void {
            dispatch(new Step("é\0'😀"));
            rescue(fn () => DB::transaction(function (): void {
                DB::transaction(fn () => dispatch(new Step('undone'))->afterCommit() && null);
                throw new RuntimeException();
            }), report: false);
            DB::transaction(fn () => dispatch(new Step('nested'))->afterCommit() && null);

            $this->assertSame([2, []], [$this->rows(), $this->pushed()]);
        });
        DB::beginTransaction();
        dispatch(new Step('rolled back'));
        DB::rollBack();
        dispatch(new Step('outside'));

        $this->assertSame([0, ["é\0'😀", 'nested', 'outside']], [$this->rows(), $this->pushed()]);
        $this->assertSame('', $this->project->read('storage/logs/laravel.log'));
    }
}
