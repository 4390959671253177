package workloads

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
)

const conflictsName, conflictsColumns = "conflicts", "columns"

var conflictsParam = txnproto.Param{
	Name: conflictsName, Kind: txnproto.ParamChoice, Default: "rows", Choices: []string{"rows", conflictsColumns},
	Help:  "unit of locks and versions: rows = whole rows; columns = groups of columns, so that New-Order and Payment do not conflict; the variant janus always uses columns",
	Needs: []*txnproto.ParamNeed{param.Not(variantName, variantJanus)},
}

// columnGroups says which table holds the columns that can be split from their row. A group has a key of its own, so every
// protocol locks and versions it separately. This is the timestamp splitting of Huang et al., "Opportunities for Optimism
// in Contended Main-Memory Multicore Transactions" (VLDB 2020).
//
//	table      stays in the row                    is split off
//	WAREHOUSE  W_YTD (Payment)                     W_TAX and the other constants (New-Order)
//	DISTRICT   D_NEXT_O_ID (New-Order)             D_YTD (Payment)
//	CUSTOMER   C_BALANCE etc. (Payment, Delivery)  C_DISCOUNT and the other constants (New-Order)
//
// A transaction that uses a changing group and also constants of the same row accesses only that group. Nothing writes the
// constants, so this hides no conflict, and a split adds no operation or round trip.
//
// The other tables are not split. Their conflicts are on columns that both sides use, with one exception: Stock-Level reads
// OL_I_ID, whereas Delivery writes OL_DELIVERY_D. They meet only in a district with under 20 undelivered orders.
type columnGroups struct {
	warehouseInfo, districtYTD, customerInfo tpccTable

	tables tpccTable // the tables below this one have rows
}

func columnGroupsOf(p txnproto.Params) columnGroups {
	if p.Choice(conflictsName) == conflictsColumns || p.Choice(variantName) == variantJanus {
		return columnGroups{groupWarehouseInfo, groupDistrictYTD, groupCustomerInfo, tpccTables}
	}
	return columnGroups{tableWarehouse, tableDistrict, tableCustomer, groupWarehouseInfo}
}
