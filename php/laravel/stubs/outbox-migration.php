<?php

declare(strict_types=1);

use Illuminate\Database\Migrations\Migration;
use Illuminate\Database\Schema\Blueprint;
use Illuminate\Support\Facades\Schema;

return new class extends Migration
{
    public function up(): void
    {
        Schema::create('pogod_outbox', function (Blueprint $table) {
            $table->string('id', 42)->primary();
            $table->string('queue_hash', 16);
            $table->longText('push');
            $table->integer('bytes');
            $table->bigInteger('created_at');
            $table->bigInteger('retry_at')->default(0);
            $table->text('refusal')->nullable();
        });
    }

    public function down(): void
    {
        Schema::dropIfExists('pogod_outbox');
    }
};
