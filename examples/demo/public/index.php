<?php

// The shop's pages. Each pushes its slow work to a queue.

declare(strict_types=1);

use Shop\Chance;
use Shop\Downloads;
use Shop\Lock;
use Shop\Mail;
use Shop\Queue;
use Shop\Services;

require __DIR__ . '/../autoload.php';

header('Content-Type: text/plain; charset=utf-8');
[, $page, $id] = explode('/', (string) parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH)) + ['', '', ''];
if ($page === '' || $page === 'downloads') {
    Downloads::answer($id);
    exit;
}
if ($_SERVER['REQUEST_METHOD'] !== 'POST') {
    exit("This page has only invented visitors. Watch their jobs at the dashboard's address.\n");
}

$customer = Chance::customer();
$product = Chance::product();

// A framework's package does this by itself.
$routes = ['orders' => '/orders/{order}', 'products' => '/products/{sku}', 'coupons' => '/coupons/{code}'];
if (isset($routes[$page])) {
    pogo_page_route($routes[$page]);
}
Chance::work($page === 'orders' ? 60 : 12);

switch ($page) {
    case 'orders':
        $items = [$product + ['quantity' => 1], Chance::product() + ['quantity' => 1]];
        $cents = array_sum(array_column($items, 'cents'));
        Queue::push('payments', 'ChargeOrder', [
            'order' => ['id' => (int) $id, 'customer' => $customer, 'items' => $items, 'cents' => $cents],
            'card' => ['last4' => (string) mt_rand(1000, 9999), 'token' => 'tok_' . bin2hex(random_bytes(10))],
        ], ['priority' => 7, 'tags' => ['order:' . (int) $id, "customer:{$customer['id']}"]]);
        break;
    case 'carts':
        // A product in a cart is put aside for a while.
        if (Lock::take("stock:{$product['sku']}", 15) === null) {
            http_response_code(409);
            exit("Somebody else has this product in their cart.\n");
        }
        Queue::mail(new Mail('CartReminder', $customer, ['items' => [$product]]), ['delay' => mt_rand(120, 1800)]);
        break;
    case 'register':
        $account = ['customer' => $customer, 'password' => bin2hex(random_bytes(6))];
        Queue::push('default', 'CreateAccount', $account, ['tags' => ["customer:{$customer['id']}"]]);
        break;
    case 'products':
        pogo_kv_increment("views:{$product['sku']}", 1, 3600);
        Queue::push('search', 'IndexProduct', ['product' => $product], ['tags' => ["product:{$product['sku']}"]]);
        break;
    case 'coupons':
        echo Services::discount($id), " % off\n";
        break;
    case 'exports':
        Queue::push('exports', 'ExportOrders', ['format' => 'csv', 'until' => date('Y-m-d')]);
        break;
    default:
        http_response_code(404);
        exit("There is no such page.\n");
}
http_response_code(202);
