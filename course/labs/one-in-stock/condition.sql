update stock set qty = qty - 1, sold = sold + 1 where id = 1 and qty > 0;
